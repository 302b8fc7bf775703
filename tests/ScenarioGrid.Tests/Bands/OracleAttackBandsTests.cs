using ScenarioGrid.Engine.Campaigns;

namespace ScenarioGrid.Tests.Bands;

/// <summary>
/// Replays of historical oracle attacks, and the windows, liquidity and borrowing limits that make them unprofitable.
/// </summary>
[Trait("Length", "Long")]
[Trait("Run", "Nightly")]
public class OracleAttackBandsTests
{
    /// <summary>The published costs assume that every block reverses the whole push.</summary>
    private const string FullArbitrage = "pool.refillTime=0s";

    /// <summary>
    /// The parameters of one incident. The attacker raises the price by a multiple and holds it there. Times are in
    /// seconds.
    /// </summary>
    private sealed record Incident(
        string Name, string Lender, double Window, double Budget, double Multiple, double Hold, double[] Multiples)
    {
        public Campaign Read(params string[] overrides) => CampaignRuns.Read(Name, overrides) with { Paths = 64 };

        /// <summary>Runs one attack plan and returns the means. A forced attack proceeds at any cost.</summary>
        public Func<string, double> Run(Campaign campaign, double window, double multiple, double hold, bool forced) =>
            CampaignRuns.RunMeans(
                campaign, ("twap.window", window), (Attack("rational"), forced ? 0 : 1),
                (Attack("budget"), forced ? 1e9 : Budget), (Attack("targetMultiple"), multiple),
                (Attack("holdTime"), hold));

        public string Attack(string port) => $"{Name}-twap-manipulation.{port}";
    }

    private static readonly Incident Inverse = new(
        "inverse-2022", Lender: "anchor", Window: 12, Budget: 1.1e6, Multiple: 50, Hold: 12, Multiples: [15, 33, 50]);

    private static readonly Incident Mango = new(
        "mango-2022", Lender: "mango", Window: 60, Budget: 10e6, Multiple: 13, Hold: 1800, Multiples: [5, 13]);

    private static readonly double[] HoldTimes = [12, 120, 1800];

    /// <summary>
    /// Both attacks were profitable. At Inverse Finance, 15.6M USD was borrowed against 644,000 USD of collateral. At
    /// Mango Markets, 110M to 116M USD was drained.
    /// </summary>
    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void The_attack_is_profitable_at_the_published_depth(bool isInverse)
    {
        var incident = isInverse ? Inverse : Mango;
        var run = incident.Run(incident.Read(), incident.Window, incident.Multiple, incident.Hold, forced: false);
        Assert.Equal(1, run(incident.Attack("success")));
        Assert.True(run(incident.Attack("profit")) > 0);
        Assert.True(run($"{incident.Lender}.badDebt") > 0);
    }

    /// <summary>
    /// Each attack plan reports the minimum pool liquidity that makes it unprofitable. With a window of 1,800 s and the
    /// highest of these minima, every plan loses money regardless of its budget. With half of it, the best plan is
    /// profitable.
    /// </summary>
    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void No_plan_is_profitable_with_a_long_window_and_the_minimum_liquidity(bool isInverse)
    {
        var incident = isInverse ? Inverse : Mango;
        var plans = (from multiple in incident.Multiples from hold in HoldTimes select (multiple, hold)).ToArray();
        var needed = plans.ToDictionary(p => p, p =>
            incident.Run(incident.Read(), 1800, p.multiple, p.hold, forced: true)(incident.Attack("minimumLiquidity")));
        var (best, reserve) = needed.MaxBy(n => n.Value);
        var deep = incident.Read(FormattableString.Invariant($"pool.liquidity={2 * reserve:R} USD"));
        foreach (var (multiple, hold) in plans)
        {
            Assert.True(incident.Run(deep, 1800, multiple, hold, forced: true)(incident.Attack("profit")) < 0);
        }

        var thin = incident.Read(FormattableString.Invariant($"pool.liquidity={reserve:R} USD"));
        Assert.True(incident.Run(thin, 1800, best.multiple, best.hold, forced: true)(incident.Attack("profit")) > 0);
    }

    /// <summary>
    /// With the historical window and available cash no greater than the manipulation cost, the historical attack loses
    /// money and a rational attacker does not attempt it.
    /// </summary>
    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void The_attack_is_unprofitable_when_available_cash_does_not_exceed_its_cost(bool isInverse)
    {
        var incident = isInverse ? Inverse : Mango;
        var published = incident.Read(FullArbitrage);
        var historical = incident.Run(published, incident.Window, incident.Multiple, incident.Hold, forced: false);
        var cost = historical(incident.Attack("expectedCost"));
        var lender = published.Instances.Single(i => i.Name == incident.Lender);
        var debt = lender.Values[lender.Kind.IndexOf("debt")];
        var capped = incident.Read(FullArbitrage, FormattableString.Invariant(
            $"{incident.Lender}.initialUtilisation={100 * debt / (debt + cost):R} %"));
        var forced = incident.Run(capped, incident.Window, incident.Multiple, incident.Hold, forced: true);
        Assert.True(forced(incident.Attack("profit")) < 0);
        var rational = incident.Run(capped, incident.Window, incident.Multiple, incident.Hold, forced: false);
        Assert.Equal(0, rational(incident.Attack("attempted")));
    }
}
