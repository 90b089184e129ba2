// A replicated bank, with the bug that the environment variable BUG names.
#pragma once

#include <cassert>
#include <cstdlib>
#include <map>
#include <set>
#include <sstream>
#include <stdexcept>
#include <whitewater/test.hpp>

namespace bank {

using namespace whitewater::test;

inline bool has_bug(std::string_view name) {
    static const char* const bug = std::getenv("BUG");
    return bug != nullptr && name == bug;
}

struct Bank : StateMachine {
    std::map<std::string, int> balances;
    std::set<std::string> frozen;
    int minted = 0;
    std::optional<std::string> richest;  // a cache, which the snapshot rightly lacks

    Bank() { assert(!has_bug("cannot_start")); }

    std::string apply(std::string_view command) override {
        std::istringstream words{std::string(command)};
        std::string verb, name, other;
        int amount = 0;
        words >> verb >> name >> other >> amount;
        if (verb == "richest") return find_richest();
        if (verb == "open") return open(name);
        if (!balances.contains(name)) return "no account";
        if (verb == "freeze") frozen.insert(name);
        if (verb == "thaw") frozen.erase(name);
        if (verb != "transfer" && verb != "close") return std::to_string(balances[name]);
        if (frozen.contains(name)) return "frozen";
        if (!balances.contains(other) || (other == name && !has_bug("mints"))) return "no payee";
        if (verb == "close") amount = balances[name];
        if (balances[name] < amount) return overdraft();
        const int credited = balances[other] + amount;
        balances[name] -= amount;
        balances[other] = credited;
        if (verb == "close") balances.erase(name);
        richest.reset();
        return "ok";
    }

    std::string snapshot() const override {
        std::string text = std::to_string(minted);
        for (const auto& [name, balance] : balances) {
            const bool is_frozen = frozen.contains(name) && !has_bug("omits");
            text += " " + name + " " + std::to_string(balance) + (is_frozen ? " 1" : " 0");
        }
        return text;
    }

    void restore(std::string_view snapshot) override {
        if (!has_bug("keeps_accounts")) balances.clear();
        if (!has_bug("keeps_cache")) richest.reset();
        frozen.clear();
        std::istringstream words{std::string(snapshot)};
        words >> minted;
        bool is_frozen = false;
        for (std::string name; words >> name && words >> balances[name] >> is_frozen;)
            if (is_frozen) frozen.insert(name);
    }

    std::string open(const std::string& name) {
        static int opened_by_all = 0;
        if (!balances.emplace(name, 100).second) return "exists";
        minted += 100;
        richest.reset();
        return has_bug("shares_state") ? std::to_string(++opened_by_all) : "ok";
    }

    std::string find_richest() {
        if (richest) return *richest;
        int most = -1;
        richest = "nobody";
        for (const auto& [name, balance] : balances) {
            if (balance > most) richest = name;
            most = std::max(most, balance);
        }
        return *richest;
    }

    [[gnu::noinline]] static std::string overdraft() {
        if (has_bug("throws")) throw std::runtime_error("overdraft");
        if (has_bug("exits")) std::exit(0);
        if (has_bug("segfaults")) return std::getenv("NO_SUCH_VARIABLE")[0] == 0 ? "" : "?";
        EXPECT_FALSE(has_bug("expects"));
        RC_ASSERT(!has_bug("rc_asserts"));
        assert(!has_bug("asserts"));
        return "no funds";
    }
};

inline rc::Gen<std::string> commands() {
    const auto name = rc::gen::element<std::string>("a", "b", "c", "d");
    return rc::gen::exec([name] {
        std::string command =
            *rc::gen::element<std::string>("richest", "richest", "transfer", "transfer", "transfer",
                                           "open", "close", "freeze", "thaw", "balance");
        command += " " + *name;
        command += " " + *name;
        return command + " " + std::to_string(*rc::gen::element(1, 30, 80));
    });
}

inline bool is_balanced(const ClusterView& view) {
    for (const Node node : view.nodes()) {
        const Bank* const bank = view.state<Bank>(node);
        if (bank == nullptr) continue;
        int total = 0;
        for (const auto& account : bank->balances) total += account.second;
        if (total != bank->minted) return false;
    }
    return true;
}

}  // namespace bank
