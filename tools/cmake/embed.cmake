# Writes the contents of INPUT into OUTPUT, a C++ source.
# It defines FUNCTION, which returns the contents in parts, because compilers limit the length of a
# string literal. NAME is the file's name in the comment.
file(READ "${INPUT}" digits HEX)
string(LENGTH "${digits}" size)
set(parts "")
set(at 0)
while(at LESS size)
  string(SUBSTRING "${digits}" ${at} 16000 part)
  string(REGEX REPLACE "(..)" "\\\\x\\1" part "${part}")
  string(APPEND parts "        \"${part}\"sv,\n")
  math(EXPR at "${at} + 16000")
endwhile()
file(WRITE "${OUTPUT}" "// Made by tools/cmake/embed.cmake from ${NAME}.
#include <string_view>
#include <vector>

namespace whitewater::tools {

std::vector<std::string_view> ${FUNCTION}();

std::vector<std::string_view> ${FUNCTION}() {
    using namespace std::string_view_literals;
    return {
${parts}    };
}

}  // namespace whitewater::tools
")
