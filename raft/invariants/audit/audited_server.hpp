// Our Raft with a check of every single step. Scenarios turn it on with `raft audit on`.
//
// The safety checkers wait for harm. But Raft survives most mistakes: if a server forgets to
// answer, a timeout repairs that, and nobody notices. So the audit compares the output of each step
// with what the dissertation prescribes for its input. It reads messages and files, so it can't
// check other implementations.
#pragma once

#include <utility>

#include "raft/invariants/audit/auditors.hpp"
#include "raft/server/server.hpp"

namespace whitewater::raft::audit {

// Has the same effects as a Server. At the first broken rule, it throws a ConsensusFailure, unless
// Settings::audit_of_run lets the run go on.
class AuditedServer final : public Consensus {
  public:
    explicit AuditedServer(const Settings& settings) : AuditedServer(settings, settings) {}
    // For tests of the audit: the server doesn't have the settings that the rules assume.
    AuditedServer(Settings assumed, Settings real)
        : settings_(std::move(assumed)), server_(std::move(real)) {}

    void start(LocalTime now, const DiskImage& disk, Effects& effects) override;
    void step(LocalTime now, const Input& input, Effects& effects) override;
    Committed committed(Index index) const override { return server_.committed(index); }
    bool verifies_packets() const override { return true; }

  private:
    bool is_audit_over() const;
    void audit(LocalTime now, const Input* input, const Effects& effects);
    bool check(Step& step);
    void decode_messages(Step& step);
    void keep_time(Step& step);
    void drops_forgeries(const Step& step);
    void stays_halted(LocalTime now);

    Settings settings_;
    Server server_;
    State state_;
    LocalTime now_;
    Duration uptime_;
    std::vector<Message> sent_;
    std::uint64_t messages_ = 0;

    Reports reports_;
    Elections elections_;
    Replication replication_;
    Snapshots snapshots_;
    Reads reads_;
    Membership membership_;
    Transfers transfers_;
    std::optional<Files> files_;
};

}  // namespace whitewater::raft::audit
