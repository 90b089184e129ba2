// Decides which changes of files survive a power loss.
//
// The problem: a store is correct only if it recovers from every state that a real file system can
// leave. But a state that none can leave would be a false alarm. Synced changes are durable, so
// this file decides only about the *pending* ones. It numbers them from 1 in the order in which the
// program made them. A write counts once for each block of 4,096 bytes that it touches.
//
// One power loss first draws two things: how many pending changes the file system's journal has
// reached, and the chance that a piece of data was written back.
//
//     style               the journal has          the chance for data
//     losing              nothing                  0%
//     keeping             all                      100%
//     prefix              the first k              100% for the first k, and 0% after them
//     tearing, garbling   all                      0% or 50%
//     any                 nothing, k, or all       0%, 50%, 90%, or 100%
//
// Then it decides about each change, oldest first:
//
// 1. A change of a name or a size survives if the journal has it, and is lost otherwise. So if one
//    survives, all earlier ones do, in whichever file. It saves no data. There are two exceptions.
//    A lost truncation may still zero the rest of the block in which it cuts the file. And
//    Model::posix may lose a change of a name that the journal has, but never one of a size. It
//    then also loses the later name changes that concern the same name or file, or that remove a
//    folder, replace one, or move one to another folder.
// 2. An overwrite of bytes that the durable file has doesn't need the journal. Each of its sectors
//    is written back by chance. A sector that misses one write also misses all later ones. But the
//    overwrite is lost if an earlier, lost truncation had freed its block.
// 3. An append, or a write into a hole, needs the journal. If the journal lacks it, the file
//    doesn't grow. If the journal has it, its block is written back whole by chance, unless that
//    block has missed an earlier write. If it isn't written back, a coin decides whether the file
//    grows anyway, which leaves zeros. So does a later block that survives. Rule 2 still applies to
//    a block that the durable file already has.
// 4. A write whose sync has failed is lost, even in the style `keeping`, and even if a later sync
//    has succeeded. Only another write to its block, or a truncation within that block, gives it a
//    new chance.
// 5. At the end, each file without a path is gone, with all its data.
//
// For example, n1 has synced the files `meta` (1,024 bytes), `log` (4,096 bytes), and `old`. It
// makes six more changes without a sync. The power fails, the journal has the first five changes,
// and the chance for data is 50%. This is one possible result:
//
//     1  overwrite all of `meta`        torn: its first sector is new, and its second one is old
//     2  append 4,096 bytes to `log`    zeroed: `log` has 8,192 bytes, but the new ones are zeros
//     3  create `snap.tmp`              kept
//     4  write 100 bytes to `snap.tmp`  lost: neither the data nor the size was saved
//     5  rename `snap.tmp` to `snap`    kept, so `snap` exists, but is empty
//     6  remove `old`                   lost, so `old` is back
//
// A sync of `snap.tmp` before the rename would have made 3 and 4 durable, but neither 1 nor 2. With
// these draws, no result has `snap.tmp`, or lacks `old`.
#include <algorithm>
#include <array>
#include <set>
#include <utility>

#include "sim/base/check.hpp"
#include "sim/disk/file_system/file_record.hpp"

namespace whitewater::sim {

// Decides about the pending changes, oldest first, and saves what survives.
class FileSystemRecord::PowerLoss {
  public:
    // Draws how much of the journal and of the data survives. Most bugs need an extreme, such as
    // the whole journal without any data. Independent draws for each change would rarely give one.
    PowerLoss(FileSystemRecord& record, const CrashDraw& draw, std::uint64_t pending_count)
        : record_(record), draw_(draw) {
        const std::uint64_t prefix = uniform(draw.key.with("journal"), 0, pending_count);
        // These cases are the rows of the table at the top of this file.
        if (draw.style == CrashStyle::losing) return;
        if (draw.style == CrashStyle::keeping || draw.style == CrashStyle::prefix) {
            journal_end_ = data_end_ = draw.style == CrashStyle::keeping ? pending_count : prefix;
            written_back_share_ = Ratio::percent(100);
            return;
        }
        data_end_ = pending_count;
        if (draw.style != CrashStyle::any) {  // tearing or garbling
            journal_end_ = pending_count;
            written_back_share_ = Ratio::percent(std::array{0, 50}[pick(2)]);
            return;
        }
        journal_end_ = std::array<std::uint64_t, 4>{0, prefix, prefix, pending_count}[pick(4)];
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

    // Decides about a change of a name or a size that the journal lacks. It is lost, but the zeros
    // that a truncation wrote into the rest of its last block may have reached the disk.
    PowerLossEffect lose(const Pending& pending) {
        if (!pending.shrinks) return PowerLossEffect::lost;
        const std::uint64_t size = pending.change.offset;
        std::uint64_t& shortest =
            lost_truncations_.try_emplace(pending.change.file, size).first->second;
        shortest = std::min(shortest, size);
        return pending.block && overwrite(pending) != PowerLossEffect::lost ? PowerLossEffect::torn
                                                                            : PowerLossEffect::lost;
    }

    // Decides about a change of a name or a size that the journal has. Only POSIX may lose it.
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
        // A block with a sector that has missed an earlier write can't be written back whole.
        const bool is_stale = stale_sectors_.lower_bound({number, begin}) !=
                              stale_sectors_.lower_bound({number, end});
        if (!is_stale && is_written_back()) {
            record_.save(write);
            return PowerLossEffect::kept;
        }
        const FileTree::File& file = *record_.durable_.find(number);
        const bool grows = write.end > file.size && pick(2) == 0;
        if (grows) record_.durable_.resize(number, write.end);
        // If the durable file already has this block, some of its sectors may still change in
        // place.
        const PowerLossEffect in_place = overwrite(write);
        // The block has missed this write, so it must miss all later ones, too.
        if (!record_.is_overwrite(write))
            for (std::uint64_t sector_begin = begin; sector_begin < end;
                 sector_begin += draw_.sector_size)
                stale_sectors_.emplace(number, sector_begin);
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
    // sector by sector, without the journal. Saves the mix of old and new sectors that results.
    PowerLossEffect overwrite(const Pending& write) {
        const FileNumber number = write.change.file;
        const FileTree::File& file = *record_.durable_.find(number);
        const std::uint64_t end = std::min(write.end, file.size);
        const auto old = file.blocks.find(write.position());
        // The write is lost if it comes after the surviving prefix, lies beyond the durable size or
        // in a hole, or went to another place on the disk.
        if (decided_ > data_end_ || write.change.offset >= end || old == file.blocks.end() ||
            has_moved(write))
            return PowerLossEffect::lost;
        const std::uint64_t sector_size = draw_.sector_size;
        // Change a copy, because blocks are shared between trees and pending writes.
        auto mixed = std::make_shared<FileTree::BlockBytes>(*old->second);
        bool has_new = false;
        bool has_old = end < write.end;  // the part beyond the durable size is lost
        const std::uint64_t first_sector = write.change.offset / sector_size * sector_size;
        for (std::uint64_t offset = first_sector; offset < end; offset += sector_size) {
            if (stale_sectors_.contains({number, offset}) || !is_written_back()) {
                stale_sectors_.emplace(number, offset);
                has_old = true;
                continue;
            }
            const std::uint64_t in_block = offset % FileTree::block_size;
            std::copy_n(write.block->data() + in_block, sector_size, mixed->data() + in_block);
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

// Merges the journal and the written blocks into the order in which the program made them, and lets
// PowerLoss decide about each. The durable files then become what the next start reads.
std::vector<FileSystemRecord::Loss> FileSystemRecord::lose_power(const CrashDraw& draw) {
    CHECK(draw.sector_size > 0 && FileTree::block_size % draw.sector_size == 0,
          "a block must consist of whole sectors");
    std::vector<Pending> pending_changes = std::exchange(journal_, {});
    for (const auto& [number, inode] : inodes_)
        for (const auto& [position, page] : inode.pages) pending_changes.append_range(page.writes);
    std::ranges::sort(pending_changes, {}, [](const Pending& pending) {
        return std::pair(pending.event, pending.change.offset);
    });
    PowerLoss power_loss(*this, draw, pending_changes.size());
    std::vector<Loss> losses;
    for (const Pending& pending : pending_changes) {
        const PowerLossEffect fate = power_loss.decide(pending);
        if (losses.empty() || losses.back().event != pending.event)
            losses.push_back({pending.event, pending.change.kind, fate, pending.words});
        // The combined outcome for all blocks of one write.
        PowerLossEffect& combined = losses.back().fate;
        if (fate == combined) continue;
        const bool has_part = fate == PowerLossEffect::kept || fate == PowerLossEffect::torn ||
                              combined == PowerLossEffect::kept ||
                              combined == PowerLossEffect::torn;
        // If no block has survived, the later value of the enum gives the more specific reason.
        combined = has_part ? PowerLossEffect::torn : std::max(fate, combined);
    }
    std::erase_if(losses, [](const Loss& loss) { return loss.fate == PowerLossEffect::kept; });
    inodes_.clear();
    durable_.remove_unreachable();
    cached_ = durable_;
    return losses;
}

}  // namespace whitewater::sim
