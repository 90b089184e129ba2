// Joins the parts of the table of settings, and compares and copies their values.
#include "scenarios/language/setup.hpp"

namespace whitewater::scenarios {

SettingRows setting_rows(Setup& setup) {
    SettingRows rows;
    rows.reserve(64);
    for (const SettingRows& part :
         {setting_table::of_cluster(setup), setting_table::of_raft(setup.raft),
          setting_table::of_world(setup), setting_table::of_test(setup)})
        rows.append_range(part);
    return rows;
}

const SettingRows& setting_rows() {
    static Setup defaults;
    static const SettingRows rows = setting_rows(defaults);
    return rows;
}

bool is_changed(const SettingRow& row) {
    const SettingRow* usual = setting_rows().data();
    while (usual->setting != row.setting || usual->words != row.words) ++usual;
    return std::visit(
        [usual](auto* value) { return *value != *std::get<decltype(value)>(usual->field); },
        row.field);
}

void copy_value(const SettingRow& from, const SettingRow& to) {
    std::visit([&from](auto* value) { *value = *std::get<decltype(value)>(from.field); }, to.field);
}

void copy_settings(const std::set<Setting>& settings, Setup from, Setup& to) {
    const SettingRows given = setting_rows(from);
    const SettingRows rows = setting_rows(to);
    for (std::size_t i = 0; i < rows.size(); ++i)
        if (settings.contains(rows[i].setting)) copy_value(given[i], rows[i]);
}

DEFINE_SPECIAL_MEMBERS(Setup);

}  // namespace whitewater::scenarios
