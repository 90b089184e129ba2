// The names of the methods of etcd that this server has.
#pragma once

#include <array>
#include <cstdint>
#include <string>
#include <string_view>

namespace whitewater::server {

enum class KvMethod : std::uint8_t { range, put, delete_range, txn };

inline constexpr std::array<std::string_view, 4> kv_paths{
    // by KvMethod
    "/etcdserverpb.KV/Range", "/etcdserverpb.KV/Put", "/etcdserverpb.KV/DeleteRange",
    "/etcdserverpb.KV/Txn"};
inline constexpr std::string_view status_path = "/etcdserverpb.Maintenance/Status";
inline constexpr std::string_view alarm_path = "/etcdserverpb.Maintenance/Alarm";
inline constexpr std::string_view member_list_path = "/etcdserverpb.Cluster/MemberList";

// The part of the version in a Status by which our servers differ from etcd's.
inline constexpr std::string_view version_mark = "+whitewater.";

inline std::string path_of(KvMethod method) {
    return std::string(kv_paths.at(static_cast<std::size_t>(method)));
}

}  // namespace whitewater::server
