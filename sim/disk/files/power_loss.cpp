// Decides which changes of files survive a power loss.
#include <algorithm>
#include <array>
#include <set>
#include <utility>

#include "sim/base/check.hpp"
#include "sim/disk/files/file_record.hpp"

namespace whitewater::sim {

// Decides about the pending changes, oldest first, and saves what survives.
class FileSystemRecord::PowerLoss {
  public:
    // Draws how much of the journal and of the data survives, for `all` pending changes. Most bugs
    // need an extreme, such as the whole journal without any data. Independent draws for each
    // change would rarely give one.
    PowerLoss(FileSystemRecord& record, const CrashDraw& draw, std::uint64_t all)
        : record_(record), draw_(draw) {
        const std::uint64_t some = uniform(draw.key.with("journal"), 0, all);
        if (draw.style == CrashStyle::losing) return;
        if (draw.style == CrashStyle::keeping || draw.style == CrashStyle::prefix) {
            journal_end_ = data_end_ = draw.style == CrashStyle::keeping ? all : some;
            written_back_share_ = Ratio::percent(100);
            return;
        }
        data_end_ = all;
        if (draw.style != CrashStyle::any) {
            journal_end_ = all;
            written_back_share_ = Ratio::percent(std::array{0, 50}[pick(2)]);
            return;
        }
        journal_end_ = std::array<std::uint64_t, 4>{0, some, some, all}[pick(4)];
        written_back_share_ = Ratio::percent(std::array{0, 50, 50, 90, 100}[pick(5)]);
    }

    PowerLossEffect decide(const Pending& pending) {
        const bool is_in_journal = ++decided_ <= journal_end_ || pending.is_in_journal;
        if (!pending.is_write()) return is_in_journal ? from_journal(pending) : lose(pending);
        if (record_.inodes_.at(pending.change.file).pages.at(pending.position()).has_failed)
            return PowerLossEffect::sync_failed;
        return is_in_journal && !record_.is_overwrite(pending) ? extend(pending)
                                                               : overwrite(pending);
    }

  private:
    std::size_t pick(std::uint64_t count) {
        return static_cast<std::size_t>(uniform(draw_.key.with(++draws_), 0, count - 1));
    }
    bool is_written_back() { return chance(draw_.key.with(++draws_), written_back_share_); }

    PowerLossEffect lose(const Pending& pending) {
        if (!pending.shrinks) return PowerLossEffect::lost;
        const std::uint64_t size = pending.change.offset;
        std::uint64_t& shortest =
            lost_truncations_.try_emplace(pending.change.file, size).first->second;
        shortest = std::min(shortest, size);
        return pending.block && overwrite(pending) != PowerLossEffect::lost ? PowerLossEffect::torn
                                                                            : PowerLossEffect::lost;
    }

    PowerLossEffect from_journal(const Pending& pending) {
        const bool needs_lost_name = pending.depends_on_earlier_names
                                         ? !lost_names_.is_empty()
                                         : lost_names_.includes(pending);
        if (record_.model_ == Model::posix && pending.change.is_of_name() &&
            (needs_lost_name || !is_written_back())) {
            lost_names_.add(pending);
            return PowerLossEffect::posix;
        }
        record_.save(pending);
        return PowerLossEffect::kept;
    }

    // Decides about a write that makes the file longer, or fills a hole. The journal records a new
    // block only once that is written whole. But ext4 can save the file's new size earlier, which
    // leaves zeros.
    PowerLossEffect extend(const Pending& write) {
        const FileNumber number = write.change.file;
        const std::uint64_t begin = write.position() * FileTree::block_size;
        const std::uint64_t end = begin + FileTree::block_size;
        const bool is_stale = stale_sectors_.lower_bound({number, begin}) !=
                              stale_sectors_.lower_bound({number, end});
        if (!is_stale && is_written_back()) {
            record_.save(write);
            return PowerLossEffect::kept;
        }
        const FileTree::File& file = *record_.durable_.find(number);
        const bool grows = write.end > file.size && pick(2) == 0;
        if (grows) record_.durable_.resize(number, write.end);
        const PowerLossEffect in_place = overwrite(write);
        if (!record_.is_overwrite(write))
            for (std::uint64_t at = begin; at < end; at += draw_.sector_size)
                stale_sectors_.emplace(number, at);
        return grows && in_place == PowerLossEffect::lost ? PowerLossEffect::zeroed : in_place;
    }

    // Returns true if the write followed a lost truncation that had freed its block. It then went
    // to another place on the disk, so it can't have changed the old contents.
    bool has_moved(const Pending& write) const {
        const auto cut = lost_truncations_.find(write.change.file);
        return cut != lost_truncations_.end() &&
               cut->second <= write.position() * FileTree::block_size;
    }

    // Decides about a write to bytes that the durable file already has. They change in place,
    // sector by sector, without the journal.
    PowerLossEffect overwrite(const Pending& write) {
        const FileNumber number = write.change.file;
        const FileTree::File& file = *record_.durable_.find(number);
        const std::uint64_t end = std::min(write.end, file.size);
        const auto old = file.blocks.find(write.position());
        if (decided_ > data_end_ || write.change.offset >= end || old == file.blocks.end() ||
            has_moved(write))
            return PowerLossEffect::lost;
        const std::uint64_t sector = draw_.sector_size;
        auto mixed = std::make_shared<FileTree::BlockBytes>(*old->second);
        bool has_new = false;
        bool has_old = end < write.end;
        for (std::uint64_t at = write.change.offset / sector * sector; at < end; at += sector) {
            if (stale_sectors_.contains({number, at}) || !is_written_back()) {
                stale_sectors_.emplace(number, at);
                has_old = true;
                continue;
            }
            const std::uint64_t begin = at % FileTree::block_size;
            std::copy_n(write.block->data() + begin, sector, mixed->data() + begin);
            has_new = true;
        }
        if (!has_new) return PowerLossEffect::lost;
        record_.durable_.put(number, end, std::move(mixed));
        return has_old ? PowerLossEffect::torn : PowerLossEffect::kept;
    }

    FileSystemRecord& record_;
    CrashDraw draw_;
    std::uint64_t draws_ = 0;
    std::uint64_t decided_ = 0;
    std::uint64_t journal_end_ = 0;  // the count of pending changes that the journal has reached
    std::uint64_t data_end_ = 0;     // the count of pending changes whose data may survive
    Ratio written_back_share_;       // the share of the unsynced data that reached the disk
    // The sectors, by file and offset, that have missed a write, and so miss all later ones.
    std::set<std::pair<FileNumber, std::uint64_t>> stale_sectors_;
    // By file: the smallest size that a lost truncation set.
    std::map<FileNumber, std::uint64_t> lost_truncations_;
    RelatedNames lost_names_;
};

std::vector<FileSystemRecord::Loss> FileSystemRecord::lose_power(const CrashDraw& draw) {
    CHECK(draw.sector_size > 0 && FileTree::block_size % draw.sector_size == 0,
          "a block must consist of whole sectors");
    std::vector<Pending> all = std::exchange(journal_, {});
    for (const auto& [number, inode] : inodes_)
        for (const auto& [position, page] : inode.pages)
            all.insert(all.end(), page.writes.begin(), page.writes.end());
    std::sort(all.begin(), all.end(), [](const Pending& a, const Pending& b) {
        return std::pair(a.event, a.change.offset) < std::pair(b.event, b.change.offset);
    });
    PowerLoss power_loss(*this, draw, all.size());
    std::vector<Loss> losses;
    for (const Pending& each : all) {
        const PowerLossEffect fate = power_loss.decide(each);
        if (losses.empty() || losses.back().event != each.event)
            losses.push_back({each.event, each.change.kind, fate, each.words});
        // The combined outcome for all blocks of one write.
        PowerLossEffect& of_all = losses.back().fate;
        if (fate == of_all) continue;
        const bool has_part = fate == PowerLossEffect::kept || fate == PowerLossEffect::torn ||
                              of_all == PowerLossEffect::kept || of_all == PowerLossEffect::torn;
        of_all = has_part ? PowerLossEffect::torn : std::max(fate, of_all);
    }
    std::erase_if(losses, [](const Loss& each) { return each.fate == PowerLossEffect::kept; });
    inodes_.clear();
    durable_.remove_unreachable();
    cached_ = durable_;
    return losses;
}

}  // namespace whitewater::sim
