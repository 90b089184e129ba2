// Transactions: their bytes, their failures, and their answers in a cluster with faults.
#include <gtest/gtest.h>

#include <algorithm>
#include <tuple>

#include "kv/store/transaction_requests.hpp"
#include "sim/chaos/injector.hpp"
#include "tests/kv/cluster/run_cluster.hpp"
#include "tests/kv/store/plain_keyspace.hpp"

namespace whitewater::kv::transactions_test {
namespace {

Answer run(Keyspace& keys, const Transaction& transaction) {
    Answer answer = execute(transaction, keys);
    keys.end_revision();
    return answer;
}

TEST(Transactions, AnswerAsAPlainModelDoes) {
    for (std::uint64_t seed = 1; seed <= 100; ++seed) {
        Keyspace keys;
        PlainKeyspace model;
        for (std::uint64_t i = 0; i < 50; ++i) {
            const Transaction transaction = random_transaction(Key(seed).with(i));
            const Answer answer = run(keys, transaction);
            ASSERT_TRUE(answer == model.execute(transaction))
                << "seed " << seed << ", number " << i;
            ASSERT_TRUE(decode_transaction(encode(transaction)) == transaction);
            ASSERT_TRUE(decode_answer(encode(answer)) == answer);
        }
        Bytes saved;
        keys.save(saved);
        EXPECT_EQ(saved.size(), keys.size() + 16);
    }
}

TEST(Transactions, ReadOnlyTheCurrentRevision) {
    Keyspace keys;
    run(keys, only({Put{"x", "1"}}));
    const auto at = [](Revision revision) {
        return Action{Read{.keys = {"x"}, .revision = revision}};
    };
    EXPECT_EQ(run(keys, only(at(1))).failure, Failure::past_revision);
    EXPECT_EQ(run(keys, only(at(2))).failure, Failure::none);
    EXPECT_EQ(run(keys, only(at(3))).failure, Failure::future_revision);
    EXPECT_EQ(run(keys, {{}, {{Put{"x", "2"}}, at(2)}, {}}).failure, Failure::past_revision);
    EXPECT_EQ(keys.find("x")->value, "1");
}

TEST(Transactions, TakeEffectEvenIfTheirAnswerIsTooLarge) {
    Keyspace keys;
    keys.put("x", std::string(Answer::max_bytes / 8, 'x'));
    Transaction transaction{{}, std::vector<Action>(8, {Read{{"x"}}}), {}};
    transaction.on_success.push_back({Put{"y", "1"}});
    const Answer answer = run(keys, transaction);
    EXPECT_EQ(answer.failure, Failure::large_answer);
    EXPECT_TRUE(answer.parts.empty());
    EXPECT_NE(keys.find("y"), nullptr);
}

TEST(Transactions, LookAtOnlyAsMuchAsTheirBudgetAllows) {
    Keyspace keys;
    for (int i = 0; i < 10'000; ++i) keys.put(std::to_string(i), "");
    const KeyRange all{"0", "a"};
    const Action count{Read{.keys = all, .detail = Read::Detail::count}};
    const Comparison is_empty{all};
    EXPECT_EQ(query({{is_empty}, {count}, {}}, keys).parts.at(0).count, 10'000);
    EXPECT_EQ(query({.on_success = {count}, .on_failure = {}, .is_light = true}, keys).failure,
              Failure::large_answer);
    EXPECT_EQ(query({{}, std::vector(100, count), {}}, keys).failure, Failure::large_answer);
    EXPECT_EQ(run(keys, {std::vector(100, is_empty), {}, {{Delete{all}}}}).failure,
              Failure::costly_conditions);
    EXPECT_EQ(keys.pairs().size(), 10'000U);
}

TEST(Transactions, LeaveNoLargeAnswerInTheirSession) {
    const std::string bytes =
        encode(Transaction{{}, {{Put{"x", std::string(5'000, 'x')}}, {Read{{"x"}}}}, {}});
    const Command command{{1}, client(1), 1, 1, OperationKind::put, "", bytes, "", 0, true};
    Store store;
    const auto answer_at = [&](std::uint64_t index) {
        return decode_answer(store.apply(command, index, 1).response.value.value()).value();
    };
    EXPECT_EQ(answer_at(1).parts.at(1).pairs.at(0).value.size(), 5'000U);
    EXPECT_EQ(answer_at(2).failure, Failure::lost_answer);
    EXPECT_EQ(store.keys().revision(), 2);
    EXPECT_LT(store.snapshot().size(), 5'200U);
}

TEST(Transactions, AreDecodedOnlyUpToADepth) {
    Keyspace keys;
    keys.put("x", "1");
    Transaction transaction = only({Read{{"x"}}});
    for (int depth = 1; depth < Transaction::max_depth; ++depth) transaction = only({transaction});
    EXPECT_TRUE(decode_transaction(encode(transaction)));
    EXPECT_TRUE(decode_answer(encode(query(transaction, keys))));
    EXPECT_FALSE(decode_transaction(encode(only({only({transaction})}))));
}

TEST(Transactions, ChangeNothingInAQuery) {
    EXPECT_EQ(Store().query(encode(only({Put{"x", "1"}}))), Response::not_done());
    EXPECT_EQ(Store().query("nonsense"), Response::not_done());
}

TEST(Transactions, AreRequestsOnlyIfTheyConcernOneKey) {
    const std::vector<Comparison> is_one{{.keys = {"x"}, .text = "1"}};
    EXPECT_EQ(as_request(only({Read{{"x"}}})), Request::get("x"));
    EXPECT_EQ(as_request(only({Delete{{"x"}}})), Request::remove("x"));
    EXPECT_EQ(as_request({is_one, {{Put{"x", "2"}}}, {}}), Request::cas("x", "1", "2"));
    EXPECT_FALSE(as_request(only({Read{{"x", "y"}}})));
    EXPECT_FALSE(as_request(only({Read{.keys = {"x"}, .detail = Read::Detail::keys}})));
    EXPECT_FALSE(as_request({is_one, {{Put{"y", "2"}}}, {}}));
    EXPECT_FALSE(as_request({is_one, {{Put{"x", "2"}}}, {{Put{"x", "3"}}}}));
}

// Clients that send random transactions to a cluster, one after another, until each is answered.
class TransactionLoad final : private ClientListener {
  public:
    struct Done {
        Transaction transaction;
        Time called;
        Time returned{};
        OperationResult result{};

        // A read without a log entry comes after the entry up to which it has read.
        auto place() const { return std::tuple(result.index, result.term == 0); }
    };

    TransactionLoad(Cluster& cluster, Time end) : cluster_(cluster), end_(end) {
        const ClientSettings settings{.seed = cluster.settings().seed,
                                      .servers = cluster.servers(),
                                      .timeout = seconds(1'000),
                                      .sequence = std::uint64_t{3} << 40};
        for (const std::uint32_t ordinal : {9U, 20U, 41U, 60U}) {
            cluster.world().add_machine(client(ordinal), [this, settings](sim::Machine& machine) {
                return std::make_unique<Client>(machine, static_cast<ClientListener&>(*this),
                                                settings);
            });
            submit(client(ordinal));
        }
    }

    bool is_done() const { return answered_ == all.size(); }

    std::vector<Done> all;

  private:
    void submit(NodeId id) {
        const std::size_t number = all.size();
        const Key key = Key(cluster_.settings().seed).with(number);
        const Done& done = all.emplace_back(Done{random_transaction(key), cluster_.world().now()});
        Task task;
        task.op = {number + 1};
        if (!changed_by(done.transaction).empty()) task.request.kind = OperationKind::put;
        task.transaction = encode(done.transaction);
        task.done = [this, id, number](const OperationResult& result) {
            ++answered_;
            all[number].result = result;
            all[number].returned = cluster_.world().now();
            if (cluster_.world().now() < end_) submit(id);
        };
        static_cast<Client*>(cluster_.world().process(id))->submit(std::move(task));
    }
    void on_invoke(NodeId, const Task&) override {}
    void on_result(NodeId, const Task&, const OperationResult&) override {}

    Cluster& cluster_;
    Time end_;
    std::size_t answered_ = 0;
};

// The order of the log must explain every answer, and respect the order in time.
void expect_strictly_serializable(std::vector<TransactionLoad::Done> all) {
    std::ranges::stable_sort(all,
                             [](const auto& a, const auto& b) { return a.place() < b.place(); });
    PlainKeyspace model;
    Time latest_call;
    for (const TransactionLoad::Done& done : all) {
        ASSERT_TRUE(decode_answer(done.result.response.value.value()) ==
                    model.execute(done.transaction))
            << "at index " << done.result.index;
        ASSERT_GE(done.returned, latest_call) << "at index " << done.result.index;
        latest_call = std::max(latest_call, done.called);
    }
}

TEST(Transactions, AreStrictlySerializableUnderFaults) {
    const Range<Duration> often{milliseconds(300), milliseconds(900)};
    const Range<Duration> briefly{milliseconds(50), milliseconds(500)};
    for (std::uint64_t seed = 1; seed <= 20; ++seed) {
        SCOPED_TRACE(seed);
        ClusterSettings settings = cluster_of(3, seed);
        settings.raft.snapshot_every = 10;
        settings.raft.keep = 0;
        settings.world.network.loss = settings.world.network.duplicate = Ratio::percent(3);
        Cluster cluster(settings);
        const sim::ChaosOnMachines crash{Range<std::uint32_t>(1), Crash{}};
        const sim::ChaosInjector chaos(cluster.world(),
                                       {seed,
                                        cluster.servers(),
                                        seconds(8),
                                        {{crash, often, briefly, "crash"},
                                         {sim::ChaosPartition{}, often, briefly, "partition"}}});
        TransactionLoad load(cluster, Time{} + seconds(8));
        ASSERT_TRUE(run_until(cluster, [&] { return load.is_done(); }, seconds(60)));
        EXPECT_FALSE(cluster.failed_check());
        EXPECT_TRUE(cluster.safety().findings().is_empty());
        EXPECT_GT(load.all.size(), 50U);
        expect_strictly_serializable(load.all);
    }
}

TEST(Client, RetriesAtOnceWhenItLearnsOfAnotherLeader) {
    ClusterSettings settings = cluster_of(3);
    settings.client.attempt = seconds(4);
    Cluster cluster(settings);
    const NodeId old = elect(cluster);
    auto& first = static_cast<Client&>(*cluster.world().process(client(1)));
    first.follow(old);
    cluster.world().inject(sim::OnMachines{NodeSet::of(old), Crash{}});
    cluster.submit(1, {{1}, Request::put("x", "1"), nobody, {}});
    first.follow(elect(cluster));
    EXPECT_TRUE(run_until(cluster, [&] { return cluster.is_idle(1); }, milliseconds(100)));
    EXPECT_EQ(cluster.operations().answered(), 1U);
}

}  // namespace
}  // namespace whitewater::kv::transactions_test
