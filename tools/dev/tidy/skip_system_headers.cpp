// A plugin for clang-tidy 14 that keeps its checks from walking through the system's headers. They
// would spend most of their time there, on findings that clang-tidy then hides. A check can still
// follow our code to whatever it calls or names.
#include <clang/AST/ASTConsumer.h>
#include <clang/AST/ASTContext.h>
#include <clang/AST/DeclCXX.h>
#include <clang/Basic/SourceLocation.h>
#include <clang/Frontend/FrontendPluginRegistry.h>

#include <memory>
#include <string>
#include <vector>

namespace {

// bugprone-forward-declaration-namespace compares our declarations with all classes that aren't
// templates. So those stay, even in the system's headers.
void add_plain_classes(clang::Decl* declaration, std::vector<clang::Decl*>& scope) {
    if (llvm::isa<clang::NamespaceDecl, clang::LinkageSpecDecl>(declaration)) {
        for (clang::Decl* inner : llvm::cast<clang::DeclContext>(declaration)->decls())
            add_plain_classes(inner, scope);
    } else if (declaration->getKind() == clang::Decl::CXXRecord &&
               declaration->getLexicalDeclContext()->isFileContext()) {
        scope.push_back(declaration);
    }
}

class Narrower : public clang::ASTConsumer {
  public:
    void HandleTranslationUnit(clang::ASTContext& unit) override {
        std::vector<clang::Decl*> scope;
        for (clang::Decl* declaration : unit.getTranslationUnitDecl()->decls()) {
            const clang::FullSourceLoc place = unit.getFullLoc(declaration->getLocation());
            if (place.isValid() && place.isInSystemHeader())
                add_plain_classes(declaration, scope);
            else
                scope.push_back(declaration);
        }
        unit.setTraversalScope(scope);
    }
};

class Plugin : public clang::PluginASTAction {
  public:
    ActionType getActionType() override { return AddBeforeMainAction; }

    bool ParseArgs(const clang::CompilerInstance&, const std::vector<std::string>&) override {
        return true;
    }

    std::unique_ptr<clang::ASTConsumer> CreateASTConsumer(clang::CompilerInstance&,
                                                          llvm::StringRef) override {
        return std::make_unique<Narrower>();
    }
};

const clang::FrontendPluginRegistry::Add<Plugin> plugin("skip-system-headers", "");

}  // namespace
