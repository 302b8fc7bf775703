using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Kernel.Numerics;
using ScenarioGrid.Tests.Contracts;
using static System.FormattableString;

namespace ScenarioGrid.Tests.Models.Security;

/// <summary>The scores of the routes' annual rates on real bridges and rollups, as in docs/validation.md.</summary>
[Trait("Length", "Long")]
public class TheftCohortTests
{
    private const string KeyTheft = "keys";
    private const string Value = "tvl: 300M USD";
    private const double MaxAnnualLoss = 0.03 * 300e6;

    [SkippableFact]
    public void The_published_rates_are_those_of_the_cohort_and_the_defaults()
    {
        var all = CohortSystem.ReadAll();
        var bridges = all.FindAll(system => system.Design == "signers");
        var rollups = all.FindAll(system => system.IsRollup);
        var optimistic = rollups.FindAll(system => system.Design == "optimistic");

        // Most owners are unknown, so all get the rate of a large council, which is close to the lowest possible.
        var rollup = GetRollupRoutes("threshold: 9, signers: 12, largestOrganisation: 1, keysPerOrganisation: 1");
        var bridge = GetBridgeRoutes(bridges[0].Keys);
        ValidationPage.AssertTable("theft rates",
        [
            "| Cause | Systems | Years | Thefts | Annual rate (95 % interval) | Thefts that the defaults expect |",
            "|---|--:|--:|--:|---|--:|",
            FormatRate("Keys of a bridge's signers", bridges, KeyTheft, GetKeyRate),
            FormatRate("of which threshold 1 or 2", bridges.FindAll(b => b.Threshold < 3), KeyTheft, GetKeyRate),
            FormatRate("of which threshold 3 or more", bridges.FindAll(b => b.Threshold >= 3), KeyTheft, GetKeyRate),
            FormatRate("Upgrade keys of rollups", rollups, KeyTheft, _ => GetRate(rollup, "upgrade")),
            FormatRate("Bugs in bridges and rollups", all, "bug", s => GetRate(s.IsRollup ? rollup : bridge, "bug")),
            FormatRate("Censored challenges", optimistic, "censorship", forecast: null),
        ]);
        Assert.Equal(7, all.Count(system => system.Cause.Length > 0));
    }

    [SkippableFact]
    public void One_flat_rate_forecasts_key_thefts_better_than_the_model()
    {
        var bridges = CohortSystem.ReadAll().FindAll(system => system.Design == "signers");
        double FitWithout(CohortSystem bridge) =>
            (bridges.Sum(CountKeyThefts) - CountKeyThefts(bridge)) / (bridges.Sum(b => b.Years) - bridge.Years);

        Score[] scores =
        [
            ComputeScore("The model with a `commonCause` of 1 %/yr", bridges, b => GetKeyRate(b, commonCause: 0.01)),
            ComputeScore("The defaults, in sample", bridges, GetKeyRate),
            ComputeScore("The model, leaving one out", bridges, b => GetKeyRate(b, FitWithout(b))),
            ComputeScore("One flat rate, leaving one out", bridges, FitWithout),
        ];

        ValidationPage.AssertTable("theft forecasts",
        [
            "| Forecast | Expected thefts | Log likelihood |",
            "|---|--:|--:|",
            .. scores.Select(score => Invariant($"| {score.Name} | {score.Thefts:F1} | {score.LogLikelihood:F1} |")),
        ]);
        Assert.Equal(scores[^1], scores.MaxBy(score => score.LogLikelihood));
    }

    [SkippableFact]
    public void Most_real_keys_meet_the_limit_of_the_templates_if_thefts_are_contained()
    {
        const string Contained = ", council: owner, limit: token-bucket, bucketCapacity: 20M USD, "
            + "bucketRate: 10M USD/d, detectionTime: 3h";
        var known = CohortSystem.ReadAll().Where(system => system.Threshold > 0).ToLookup(system => system.IsRollup);
        var owners = known[true];
        var signers = known[false];

        ValidationPage.AssertTable("real keys",
        [
            "| Keys | Within 3 % a year |",
            "|---|--:|",
            FormatPasses("Owners of rollups", owners, GetRollupRoutes),
            FormatPasses("of which a single key", owners.Where(owner => owner.Signers == 1), GetRollupRoutes),
            FormatPasses("Signers of bridges, without an outflow limit", signers, GetBridgeRoutes),
            FormatPasses(
                "The same, with a limit of 7 % and an owner of 4 of 7",
                signers,
                keys => GetBridgeRoutes(keys + Contained)),
        ]);
    }

    private static IReadOnlyList<AttackRoute> GetBridgeRoutes(string settings) => GetRoutes(
        $"multisig-bridge, {settings}", "threshold: 4, signers: 7, largestOrganisation: 1, keysPerOrganisation: 1");

    private static IReadOnlyList<AttackRoute> GetRollupRoutes(string ownerKeys) =>
        GetRoutes("optimistic-rollup, chain: chain, council: owner", ownerKeys);

    private static IReadOnlyList<AttackRoute> GetRoutes(string subject, string ownerKeys) => new RouteScenario(
        "1d",
        "1h",
        "token: {kind: gbm-market}",
        "chain: {kind: proof-of-stake-chain, market: token}",
        $"owner: {{kind: security-council, {ownerKeys}}}",
        $"subject: {{kind: {subject}, {Value}}}").GetRoutes("subject");

    private static double GetRate(IEnumerable<AttackRoute> routes, string name) =>
        Assert.NotNull(routes.Single(route => route.Name == name).AnnualRate);

    private static double GetKeyRate(CohortSystem bridge) => GetRate(GetBridgeRoutes(bridge.Keys), "signers");

    private static double GetKeyRate(CohortSystem bridge, double commonCause) =>
        GetRate(GetBridgeRoutes(Invariant($"{bridge.Keys}, commonCause: {commonCause} /yr")), "signers");

    private static int CountKeyThefts(CohortSystem system) => system.Cause == KeyTheft ? 1 : 0;

    /// <summary>Scores constant rates by the likelihood of right-censored exponential lifetimes.</summary>
    private static Score ComputeScore(string name, List<CohortSystem> bridges, Func<CohortSystem, double> forecast)
    {
        var thefts = bridges.Sum(bridge => forecast(bridge) * bridge.Years);
        var victims = bridges.Where(bridge => bridge.Cause == KeyTheft);
        return new(name, thefts, victims.Sum(victim => Math.Log(forecast(victim))) - thefts);
    }

    /// <summary>Formats an observed rate with Garwood's exact interval.</summary>
    private static string FormatRate(
        string name, List<CohortSystem> systems, string cause, Func<CohortSystem, double>? forecast)
    {
        var thefts = systems.Count(system => system.Cause == cause);
        var years = systems.Sum(system => system.Years);
        var low = thefts == 0 ? 0 : GetGammaQuantile(thefts, 0.025);
        var high = GetGammaQuantile(thefts + 1, 0.975);
        var rate = Invariant($"{100 * thefts / years:F1} % ({100 * low / years:F1} to {100 * high / years:F1})");
        var expected = forecast is null ? "no rate" : Invariant($"{systems.Sum(s => forecast(s) * s.Years):F1}");
        return Invariant($"| {name} | {systems.Count} | {years:F0} | {thefts} | {rate} | {expected} |");
    }

    private static string FormatPasses(
        string name, IEnumerable<CohortSystem> systems, Func<string, IEnumerable<AttackRoute>> getRoutes)
    {
        var figures = systems.Select(system => ExactFigure.ForAnnualLoss(() => getRoutes(system.Keys)));
        var losses = figures.Select(figure => Assert.NotNull(figure.Compute())).ToList();
        return $"| {name} | {losses.Count(loss => loss < MaxAnnualLoss)} of {losses.Count} |";
    }

    private static double GetGammaQuantile(double shape, double probability)
    {
        var quantile = 0.0;
        for (var step = 64.0; step > 1e-9; step /= 2)
        {
            quantile += IncompleteGamma.Lower(shape, quantile + step) < probability ? step : 0;
        }

        return quantile;
    }

    private sealed record Score(string Name, double Thefts, double LogLikelihood);
}
