// Tests that `check` reads files however they were saved, and several of them apart or together.
#include <gtest/gtest.h>

#include <cstdio>
#include <filesystem>

#include "kv/linearizability/recorded/log.hpp"
#include "scenarios/host/files.hpp"
#include "scenarios/host/input.hpp"
#include "sim/trace/deflate/deflate.hpp"
#include "tests/tools/whitewater/check/checked.hpp"

namespace whitewater::tools::files_test {
namespace {

namespace fs = std::filesystem;

// Returns one operation on x in JSON Lines.
std::string timed(int process, int called, int ended, const std::string& f) {
    return fmt::format(R"({{"t":{1},"p":{0},"e":"invoke","f":"{3}","k":"x","v":"1"}})"
                       "\n"
                       R"({{"t":{2},"p":{0},"e":"ok"}})"
                       "\n",
                       process, called, ended, f);
}

CommandResult together(const std::string& first, const std::string& second) {
    return result_of(check_command, {file_of("a", first), file_of("b", second), "--together"});
}

TEST(SeveralHistories, AreJudgedApartUnlessTheyAreTogether) {
    const std::string put = timed(1, 10, 20, "put");
    const std::string get = timed(2, 50, 60, "get");
    EXPECT_TRUE(ends_with(result_of(check_command, {file_of("a", put), file_of("b", get)}), 0,
                          {"checked separately", "--together"}));
    EXPECT_TRUE(ends_with(together(put, get), 3, {"and 1 other file 2 operations"}));
    EXPECT_TRUE(ends_with(together(get, put), 3));
    EXPECT_TRUE(ends_with(together(put, timed(2, 20, 60, "get")), 0));
}

TEST(SeveralHistories, MayEachHaveTheirOwnProcesses) {
    const std::string put = timed(0, 10, 40, "put");
    EXPECT_TRUE(ends_with(together(put, timed(0, 30, 60, "get")), 0));
    EXPECT_TRUE(ends_with(together(put, timed(0, 30, 35, "get") + timed(0, 50, 60, "get")), 3,
                          {"is process 0 of"}));
}

TEST(SeveralHistories, NeedTimesUnlessOneContinuesTheOther) {
    EXPECT_TRUE(ends_with(together(edn_write("1"), edn_read("1")), 2, {"nobody knows"}));
    EXPECT_TRUE(ends_with(together(edn_write("1"), edn_write("2") + edn_read("1")), 3,
                          {"each file follows"}));
}

TEST(SeveralHistories, HaveErrorsInTheirOwnLines) {
    const std::string put = timed(1, 10, 20, "put");
    EXPECT_TRUE(ends_with(together(put, "\n{\"p\":1,\"e\":\"okay\"}\n"), 2, {".b:2:12:"}));
    EXPECT_TRUE(ends_with(together(put, timed(2, 50, 60, "dance")), 2, {".b:1:1:"}));
    EXPECT_TRUE(ends_with(together(put, edn_write("1")), 2, {"format edn"}));
}

TEST(SavedHistory, MayBeInAFolder) {
    const fs::path folder = temporary_file("folder");
    fs::remove_all(folder);
    fs::create_directories(folder / "store");
    EXPECT_TRUE(ends_with(result_of(check_command, {folder}), 2, {"this folder has no"}));
    const auto save = [&](const char* name, const std::string& text) {
        write_bytes(folder / name, as_bytes(text));
    };
    save("settings.json", "{\"nodes\":3}\n");
    save("store/history.edn", edn_write("1") + edn_read("2"));
    save("store/history.txt", "0\t:invoke\t:read\tnil\n");
    fs::create_directory_symlink("store", folder / "latest");
    const CommandResult one = result_of(check_command, {folder});
    EXPECT_TRUE(ends_with(one, 3, {"store/history.edn", "skipped 1 file", "settings.json"}));
    EXPECT_FALSE(one.out.contains("apart"));
    save("broken.edn", edn_write("1") + "}\n");
    EXPECT_TRUE(ends_with(result_of(check_command, {folder}), 2, {"broken.edn:3:"}));
}

// Checks a folder with a good history in h-9.edn, and this file.
CommandResult folder_with(const std::string& name, const std::string& text,
                          std::vector<std::string> options = {}) {
    const fs::path folder = temporary_file("folder");
    fs::remove_all(folder);
    fs::create_directories((folder / name).parent_path());
    write_bytes(folder / "h-9.edn", as_bytes(edn_write("1")));
    write_bytes(folder / name, as_bytes(text));
    options.push_back(folder);
    return result_of(check_command, options);
}

TEST(SavedHistory, IsNotSkippedInAFolderBecauseItCannotBeRead) {
    EXPECT_TRUE(ends_with(folder_with("b.edn", "Run 2\n" + edn_read("2")), 2, {"before line 2"}));
    EXPECT_TRUE(ends_with(folder_with("b.edn.xz", "\xFD\x37zXZ"), 2, {"unpack it"}));
    EXPECT_TRUE(ends_with(folder_with("n1.log", R"({"node":1,"evt":"leader","term":1})"), 2));
    EXPECT_TRUE(ends_with(folder_with("test.clj", "(def r {:type :invoke})"), 0, {"skipped 1"}));
}

TEST(SavedHistory, FollowsThoseWithSmallerNumbersInAFolder) {
    EXPECT_TRUE(
        ends_with(folder_with("h-10.edn", edn_pair("0", "read", "nil", "1"), {"--together"}), 0));
}

TEST(SavedHistory, MayComeFromStandardInput) {
    ASSERT_NE(std::freopen(file_of("in", edn_read("2")).c_str(), "rb", stdin), nullptr);
    EXPECT_TRUE(ends_with(result_of(check_command, {"-"}), 3));
}

// gzip has the data of the zlib format between another header and trailer.
std::string gzipped(const std::string& text) {
    const Bytes zlib = sim::deflated(as_bytes(text));
    std::string packed("\x1F\x8B\x08\0\0\0\0\0\0\x03", 10);
    packed.append(zlib.begin() + 2, zlib.end() - 4);
    for (const std::uint32_t word :
         {sim::crc32_of(as_bytes(text)), static_cast<std::uint32_t>(text.size())})
        for (int shift = 0; shift < 32; shift += 8) packed += static_cast<char>(word >> shift);
    return packed;
}

TEST(SavedHistory, MayBePacked) {
    std::string writes;
    for (int i = 0; i < 100; ++i) writes += edn_write("1");
    const std::string packed = gzipped(writes) + gzipped(edn_read("2"));
    EXPECT_TRUE(ends_with(checked(packed), 3, {"101 operations"}));
    EXPECT_TRUE(ends_with(checked(packed.substr(0, packed.size() - 5)), 2, {"gzip"}));
}

std::string replaced_all(const std::string& text, char old, const std::string& other) {
    std::string result;
    for (const char c : text) result += c == old ? other : std::string(1, c);
    return result;
}

// Returns ASCII text in little-endian UTF-16, without a byte order mark.
std::string widened(const std::string& text) {
    std::string wide;
    for (const char c : text) wide += {c, '\0'};
    return wide;
}

TEST(SavedHistory, GivesTheSameResultAsOtherProgramsSaveIt) {
    for (const std::string& text : {put_and_get("", ""), edn_write("1") + edn_read("2"),
                                    std::string("0 :invoke :read nil\n0 :ok :read 2\n")}) {
        const std::string little = widened(text);
        const std::string big = '\0' + little.substr(0, little.size() - 1);
        const std::string mark = "\xEF\xBB\xBF";
        const std::string expected = checked(text).out;
        for (const std::string& variant :
             {mark + text, replaced_all(text, '\n', "\r\n"), replaced_all(text, '\n', "\r"),
              replaced_all(text, '\n', "\n" + mark), "\xFF\xFE" + little, "\xFE\xFF" + big,
              gzipped("\xFF\xFE" + little), text + std::string(9, '\0'),
              text.substr(0, text.size() - 1)})
            EXPECT_EQ(checked(variant).out, expected) << printable(variant);
    }
    EXPECT_TRUE(ends_with(checked(replaced_all(put_and_get("", ""), '{', "{\n  ")), 3));
    EXPECT_TRUE(ends_with(checked('[' + replaced_all(put_and_get("", ""), '\n', ",") + ']'), 3));
}

TEST(SavedHistory, IsRefusedInAnotherEncodingWithThePlace) {
    const std::string wide = widened(edn_write("1"));
    EXPECT_TRUE(ends_with(checked(wide), 2, {":1: this file is not UTF-8 text: byte 2 is 0x00"}));
    EXPECT_TRUE(ends_with(folder_with("b.edn", wide), 2, {"b.edn:1:", "save it as UTF-8"}));
    const std::string half_a_pair = std::string("\x00\xD8", 2) + wide;
    EXPECT_TRUE(ends_with(checked("\xFF\xFE" + wide + half_a_pair), 2, {":3:", "like UTF-16"}));
    for (const std::string& latin :
         {edn_write("1") + edn_read("\"\xE9\""), put_and_get("", ",\"v\":\"\xE9\""),
          std::string("0 :invoke :read nil\n0 :ok :read nil\n0 :invoke :read nil\n"
                      "0 :ok :read \"\xE9\"\n")})
        EXPECT_TRUE(ends_with(checked(latin), 2, {":4:", "not UTF-8 text"})) << printable(latin);
}

TEST(SavedHistory, HasAnErrorThatNamesWhatAnEditorChanged) {
    EXPECT_TRUE(ends_with(checked("```json\n" + put_and_get("", "")), 2, {"before line 2"}));
    EXPECT_TRUE(
        ends_with(checked(put_and_get("", ",\"v\":\u201C1\u201D")), 2, {":4:", "smart quotes"}));
    EXPECT_TRUE(ends_with(checked(put_and_get("", ",\u00A0\"v\":1")), 2, {":4:", "non-breaking"}));
}

TEST(SavedHistory, IsRefusedBeyondTheLimits) {
    const std::string file = file_of("large", edn_write("1"));
    fs::resize_file(file, host::max_input_bytes + 1);
    EXPECT_TRUE(ends_with(result_of(check_command, {file}), 2, {"more than 1 GiB"}));
    std::string calls;
    for (std::size_t i = 0; i <= linearizability::max_operations; ++i) calls += "0 :invoke :r\n";
    EXPECT_TRUE(ends_with(result_of(check_command, {file_of("large", calls)}), 2, {"10 million"}));
    fs::remove(file);
    EXPECT_TRUE(ends_with(result_of(check_command, {"/dev/zero"}), 2));
}

}  // namespace
}  // namespace whitewater::tools::files_test
