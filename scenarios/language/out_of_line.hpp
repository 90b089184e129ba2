// Lets one source compile the constructors, assignments, and destructor of a large struct.
//
// Otherwise, each unit that copies a Scenario instantiates and compiles the copies of all its
// containers and variants again, which takes about a second. The struct is then no aggregate.
#pragma once

// NOLINTBEGIN(bugprone-macro-parentheses): the argument is the name of a type.
#define DECLARE_SPECIAL_MEMBERS(Type) \
    Type();                           \
    Type(const Type&);                \
    Type(Type&&) noexcept;            \
    Type& operator=(const Type&);     \
    Type& operator=(Type&&) noexcept; \
    ~Type()

#define DEFINE_SPECIAL_MEMBERS(Type)                  \
    Type::Type() = default;                           \
    Type::Type(const Type&) = default;                \
    Type::Type(Type&&) noexcept = default;            \
    Type& Type::operator=(const Type&) = default;     \
    Type& Type::operator=(Type&&) noexcept = default; \
    Type::~Type() = default
// NOLINTEND(bugprone-macro-parentheses)
