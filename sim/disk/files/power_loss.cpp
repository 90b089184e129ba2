// Which changes of files survive a power loss.
#include <algorithm>
#include <array>
#include <set>
#include <utility>

#include "sim/disk/files/file_record.hpp"

namespace whitewater::sim {

// Decides about the pending changes, oldest first, and saves what survives.
class FileRecord::PowerLoss {
  public:
    // Most bugs need an extreme, such as a whole journal without any data. Independent draws for
    // each change would rarely give one.
    PowerLoss(FileRecord& record, const CrashDraw& draw) : record_(record), draw_(draw) {
        const std::uint64_t all = record.pending_.size();
        const std::uint64_t some = uniform(draw.key.with("journal"), 0, all);
        if (draw.style == CrashStyle::losing) return;
        if (draw.style == CrashStyle::keeping || draw.style == CrashStyle::prefix) {
            journal_end_ = data_end_ = draw.style == CrashStyle::keeping ? all : some;
            share_ = Ratio::percent(100);
            return;
        }
        data_end_ = all;
        journal_end_ = std::array<std::uint64_t, 4>{0, some, some, all}[pick(4)];
        share_ = Ratio::percent(std::array{0, 50, 50, 90, 100}[pick(5)]);
    }

    FileFate decide(std::size_t at) {
        const Pending& pending = record_.pending_[at];
        const bool is_in_journal = at < journal_end_ || pending.is_in_journal;
        if (pending.has_failed) return FileFate::sync_failed;
        if (!pending.is_write()) return is_in_journal ? from_journal(pending) : lose(pending);
        if (at >= data_end_ || uncut_.contains(pending.change.file)) return FileFate::lost;
        if (record_.is_overwrite(pending)) return overwrite(pending);
        return is_in_journal ? extend(pending) : FileFate::lost;
    }

  private:
    std::size_t pick(std::uint64_t count) {
        return static_cast<std::size_t>(uniform(draw_.key.with(++draws_), 0, count - 1));
    }
    bool is_written_back() { return chance(draw_.key.with(++draws_), share_); }

    FileFate lose(const Pending& pending) {
        if (pending.shrinks) uncut_.insert(pending.change.file);
        return FileFate::lost;
    }

    FileFate from_journal(const Pending& pending) {
        const FileChange& change = pending.change;
        if (record_.model_ == Model::posix && change.is_of_name() &&
            (misnamed_.contains(change.file) || !is_written_back())) {
            misnamed_.insert(change.file);
            return FileFate::posix;
        }
        record_.save(pending);
        return FileFate::kept;
    }

    // The journal learns of new bytes only once their whole block is written.
    FileFate extend(const Pending& write) {
        const FileNumber number = write.change.file;
        const std::uint64_t begin = write.position() * FileTree::block_size;
        const std::uint64_t end = begin + FileTree::block_size;
        const bool is_stale =
            stale_.lower_bound({number, begin}) != stale_.lower_bound({number, end});
        if (!is_stale && is_written_back()) {
            record_.save(write);
            return FileFate::kept;
        }
        for (std::uint64_t at = begin; at < end; at += draw_.sector_size)
            stale_.emplace(number, at);
        const FileTree::File& file = *record_.durable_.find(number);
        if (write.end <= file.size || file.blocks.contains(write.position()) || pick(2) == 0)
            return FileFate::lost;
        record_.durable_.resize(number, write.end);
        return FileFate::zeroed;
    }

    FileFate overwrite(const Pending& write) {
        const FileNumber number = write.change.file;
        const std::uint64_t sector = draw_.sector_size;
        auto mixed = std::make_shared<FileTree::BlockBytes>(
            *record_.durable_.find(number)->blocks.at(write.position()));
        bool has_new = false;
        bool has_old = false;
        for (std::uint64_t at = write.change.offset / sector * sector; at < write.end;
             at += sector) {
            if (stale_.contains({number, at}) || !is_written_back()) {
                stale_.emplace(number, at);
                has_old = true;
                continue;
            }
            const std::uint64_t begin = at % FileTree::block_size;
            std::copy_n(write.block->data() + begin, sector, mixed->data() + begin);
            has_new = true;
        }
        if (!has_new) return FileFate::lost;
        record_.durable_.put(number, write.end, std::move(mixed));
        return has_old ? FileFate::torn : FileFate::kept;
    }

    FileRecord& record_;
    CrashDraw draw_;
    std::uint64_t draws_ = 0;
    std::uint64_t journal_end_ = 0;  // the count of pending changes that the journal has reached
    std::uint64_t data_end_ = 0;     // no later one has any effect
    Ratio share_;                    // of the data that was written back
    // Each of these has missed a change, and so misses all later ones that build on it.
    std::set<std::pair<FileNumber, std::uint64_t>> stale_;  // sectors, by their offset
    std::set<FileNumber> uncut_;
    std::set<FileNumber> misnamed_;
};

std::vector<FileRecord::Loss> FileRecord::lose_power(const CrashDraw& draw) {
    PowerLoss power_loss(*this, draw);
    std::vector<Loss> losses;
    for (std::size_t i = 0; i < pending_.size(); ++i) {
        const Pending& each = pending_[i];
        const FileFate fate = power_loss.decide(i);
        if (losses.empty() || losses.back().event != each.event)
            losses.push_back({each.event, each.change.kind, fate, each.words});
        FileFate& of_all = losses.back().fate;  // the blocks of one write
        if (fate == of_all) continue;
        const bool has_part = fate == FileFate::kept || fate == FileFate::torn ||
                              of_all == FileFate::kept || of_all == FileFate::torn;
        of_all = has_part ? FileFate::torn : std::max(fate, of_all);
    }
    std::erase_if(losses, [](const Loss& each) { return each.fate == FileFate::kept; });
    pending_.clear();
    has_failed_writes_ = may_have_nameless_ = false;
    durable_.remove_nameless();
    cached_ = durable_;
    return losses;
}

}  // namespace whitewater::sim
