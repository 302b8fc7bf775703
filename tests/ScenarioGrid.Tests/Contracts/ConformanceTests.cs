using static System.FormattableString;

namespace ScenarioGrid.Tests.Contracts;

/// <summary>Compares the components with the recorded answers of the protocols' own contracts.</summary>
[Trait("Length", "Long")]
public sealed class ConformanceTests
{
    private const double Day = 86_400;

    private static readonly Check[] Checks =
    [
        .. GetAaveChecks("3.0"), .. GetAaveChecks("3.6"), .. GetMorphoChecks(), .. GetUniswapChecks(),
    ];

    public static TheoryData<string, string> Names
    {
        get
        {
            var names = new TheoryData<string, string>();
            foreach (var check in Checks)
            {
                names.Add(check.Protocol, check.Subject);
            }

            return names;
        }
    }

    [Theory]
    [MemberData(nameof(Names))]
    public void The_components_agree_with_the_contracts(string protocol, string subject)
    {
        var comparison = Checks.Single(check => check.Protocol == protocol && check.Subject == subject).Result;

        Assert.True(comparison.Cases > 0, "The recording has no such cases.");
        Assert.True(comparison.Failures.Count == 0, string.Join('\n', comparison.Failures));
    }

    [Theory]
    [InlineData("several assets")]
    [InlineData("small positions")]
    public void The_recorded_liquidations_distinguish_the_two_versions_of_Aave(string group)
    {
        var comparison = new Comparison(bound: 0.01);

        new AaveComparisons("aave-3.0", recordingName: "aave-3.6").CompareLiquidations(comparison, group);

        Assert.NotEmpty(comparison.Failures);
    }

    [Fact]
    public void The_documentation_states_the_measured_differences()
    {
        var rows = Checks.Select(check => $"| {check.Protocol} | {check.Subject} | {Describe(check.Result)} |");
        string[] header = ["| Contracts | Compared | Cases | Largest difference | Bound |", "|---|---|--:|--:|--:|"];

        ValidationPage.AssertTable("conformance", [.. header, .. rows]);
    }

    /// <summary>Rounds a small difference up to a power of ten, so that the last bits do not matter.</summary>
    private static string Describe(Comparison comparison)
    {
        const double SmallestReported = 1e-14;
        if (comparison.Bound == 0)
        {
            return Invariant($"{comparison.Cases} | {(comparison.LargestDifference == 0 ? "none" : "some")} | none");
        }

        var exponent = Math.Ceiling(Math.Log10(Math.Max(comparison.LargestDifference, SmallestReported)));
        var isSmall = exponent < -7;
        var largest = isSmall ? Invariant($"< 1e{exponent}") : Invariant($"{comparison.LargestDifference:0.0e0}");
        return Invariant($"{comparison.Cases} | {largest} | {comparison.Bound:0e0}");
    }

    private static IEnumerable<Check> GetAaveChecks(string version)
    {
        var aave = new AaveComparisons($"aave-{version}", $"aave-{version}");
        var protocol = $"Aave {version}";
        Check Liquidations(string group) =>
            new(protocol, $"Liquidations: {group}", 1e-8, comparison => aave.CompareLiquidations(comparison, group));

        // Version 3.0 rounds an account's mean threshold to whole basis points, and truncates the third term of the
        // series for compound interest.
        var meanThresholdBound = version == "3.0" ? 2e-4 : 1e-8;
        var yearBound = version == "3.0" ? 2e-4 : 1e-7;
        yield return new(protocol, "Health factor, one collateral", 1e-8, c => aave.CompareHealth(c, false));
        yield return new(
            protocol, "Health factor, several collaterals", meanThresholdBound, c => aave.CompareHealth(c, true));
        yield return Liquidations("one pair");
        yield return Liquidations("e-mode");
        yield return Liquidations("collateral lent out");
        yield return Liquidations("repeated calls");
        yield return Liquidations("two-step keeper");
        yield return Liquidations("several assets");
        yield return Liquidations("small positions");
        yield return new(protocol, "Borrow and supply rates", 1e-12, aave.CompareRates);
        yield return new(protocol, "Interest for up to a day", 1e-7, c => aave.CompareInterest(c, s => s <= Day));
        yield return new(protocol, "Interest for a year", yearBound, c => aave.CompareInterest(c, s => s > Day));
        yield return new(protocol, "Rates and interest after bad debt", 1e-8, aave.CompareLosses);
        yield return new(protocol, "Actions with a silent feed", 0, c => aave.CompareInterruptions(c, "silent feed"));
        yield return new(
            protocol, "Actions in grace periods", 0, c => aave.CompareInterruptions(c, "chain outage", "pause"));
    }

    private static IEnumerable<Check> GetMorphoChecks()
    {
        const string Protocol = "Morpho Blue";
        yield return new(Protocol, "Liquidations, bonus and losses", 1e-8, MorphoComparisons.CompareLiquidations);
        yield return new(Protocol, "Interest for up to a year", 1e-7, MorphoComparisons.CompareInterest);
        yield return new(Protocol, "Actions with a silent feed", 0, MorphoComparisons.CompareSilentFeeds);
    }

    private static IEnumerable<Check> GetUniswapChecks()
    {
        yield return new("Uniswap v2", "Swaps", 1e-14, UniswapComparisons.CompareV2Swaps);
        yield return new("Uniswap v2", "TWAP", 1e-14, UniswapComparisons.CompareV2Twap);
        yield return new("Uniswap v3", "Swaps", 2e-8, UniswapComparisons.CompareV3Swaps);
        yield return new("Uniswap v3", "Emptying a pool, and its TWAP", 1e-5, UniswapComparisons.CompareEmptyingSwaps);
        yield return new("Uniswap v3", "TWAP", 1e-10, UniswapComparisons.CompareV3Twap);
        yield return new("Uniswap v3", "TWAP with the defaults", 3e-2, UniswapComparisons.CompareV3TwapWithDefaults);
    }

    /// <summary>A comparison that runs once, although two tests read its result.</summary>
    private sealed record Check(string Protocol, string Subject, double Bound, Action<Comparison> Compare)
    {
        private Comparison? _result;

        public Comparison Result => _result ??= Run();

        private Comparison Run()
        {
            var comparison = new Comparison(Bound);
            Compare(comparison);
            return comparison;
        }
    }
}
