using ScenarioGrid.Models.Parts.Custody;

namespace ScenarioGrid.Models.Tests.Parts.Custody;

/// <summary>Compares the rate limits of bridges and treasuries with the published contracts.</summary>
public class OutflowLimitTests
{
    [Fact]
    public void The_bucket_level_matches_the_published_contract() =>
        Gen.Select(Gen.Int[2, 1000], Gen.Int[1, 50], Gen.Int[0, 400].Array[1, 50]).Sample((capacity, rate, amounts) =>
        {
            // The reference follows smartcontractkit/ccip at dee09c7. There is a request at the start of every second.
            var sender = new Sender(new()
            {
                Limit = Limiter.TokenBucket,
                BucketCapacity = new(capacity),
                BucketRate = new(rate),
            });
            var contract = TokenBucket.Full(capacity, rate);
            var harness = new Harness(sender, seconds: 1).Start();
            for (var second = 0; second < amounts.Length; second++)
            {
                var amount = Math.Min(amounts[second], contract.At(second).Tokens);
                (contract, _, _) = contract.Request(amount, second);
                sender.Requested = amount;
                harness.Step();
                Assert.Equal(contract.At(second + 1).Tokens, sender.Limit.Tokens.Span[0]);
            }
        });

    [Fact]
    public void The_daily_limit_never_releases_more_than_the_published_governor() =>
        Gen.Int[0, 600].Array[24, 72].Sample(amounts =>
        {
            // The reference follows wormhole-foundation/wormhole at 640e184. A transfer starts every hour.
            var sender = new Sender(new() { Limit = Limiter.Governor, DailyLimit = new(1000) });
            var governor = new Governor(1000, long.MaxValue);
            var harness = new Harness(sender, seconds: 3600).Start();
            var released = new double[amounts.Length];
            for (var hour = 0; hour < amounts.Length; hour++)
            {
                sender.Requested = amounts[hour];
                harness.Step();
                released[hour] = sender.Released;
                Assert.InRange(released[Math.Max(hour - 23, 0)..(hour + 1)].Sum(), 0, 1000);

                // Any transfer that the model releases is also released immediately by the published governor.
                Assert.True(released[hour] == 0 || governor.Submit(hour * 60, (long)released[hour]).IsReleased);
            }
        });

    [Theory]
    [InlineData(Limiter.Quota, 6)]
    [InlineData(Limiter.Quota, 24)]
    [InlineData(Limiter.Governor, 25)]
    public void A_limit_releases_its_size_plus_the_inflow_of_its_window(Limiter limiter, int hours) =>
        Gen.Select(Gen.Int[0, 900], Gen.Int[0, 300]).Array[24, 72].Sample(flows =>
        {
            // Axelar and IBC accept a transfer while outflow <= inflow + limit in the period. Wormhole's window slides.
            var limits = new OutflowLimitParameters
            {
                Limit = limiter, DailyLimit = new(1000), Quota = new(1000), QuotaPeriod = new(hours * 3600),
                NettedInflow = 1,
            };
            var sender = new Sender(limits);
            var harness = new Harness(sender, seconds: 3600).Start();
            var netOutflow = new double[flows.Length];
            foreach (var (hour, (requested, arriving)) in flows.Index())
            {
                var first = limiter == Limiter.Quota ? hour / hours * hours : Math.Max(hour + 1 - hours, 0);
                var expected = Math.Clamp(1000 + arriving - netOutflow[first..hour].Sum(), 0, requested);
                sender.Requested = requested;
                sender.Arriving = arriving;
                harness.Step();
                Assert.Equal(expected, sender.Released, 1e-6);
                netOutflow[hour] = expected - arriving;
            }
        });

    private sealed class Sender(OutflowLimitParameters p) : Component
    {
        public OutflowLimit Limit { get; } = new(p);

        public double Requested { get; set; }

        public double Arriving { get; set; }

        public double Released { get; private set; }

        protected override void BeginTick(in Tick tick) => Limit.Begin(tick);

        protected override void Step(in Tick tick, int i)
        {
            Limit.Refill(i);
            Limit.RecordInflow(i, Arriving);
            var released = Vec.Min(Requested, Vec.Min(Limit.Tokens[i], Limit.DailyAllowance(i)));
            Limit.RecordOutflow(i, released);
            Limit.Take(i, released);
            Released = released[0];
        }
    }
}
