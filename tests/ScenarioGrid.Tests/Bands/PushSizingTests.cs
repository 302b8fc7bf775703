namespace ScenarioGrid.Tests.Bands;

/// <summary>
/// Tests of the size of a price manipulation (push) in examples/oracles/oracle-window.yaml. A five-minute window with a
/// 70 % liquidation threshold withstands a push to 1.5 times the price, but not a larger push with the same budget. The
/// example must not treat that configuration as safe.
/// </summary>
public class PushSizingTests
{
    [Fact]
    [Trait("Length", "Long")]
    public void The_attacker_of_the_oracle_window_example_breaks_a_short_window_without_being_given_the_multiple()
    {
        var adaptive = Simulate();
        var fixedProfits = new[] { 1.5, 1.7, 2, 2.3 }
            .Select(multiple => Simulate(
                "twap-manipulation.sizing=fixed",
                FormattableString.Invariant($"twap-manipulation.targetMultiple={multiple}")))
            .Select(mean => mean("twap-manipulation.profit"))
            .ToList();

        Assert.Equal(0, fixedProfits[0]);
        Assert.True(adaptive("vaults.badDebt") > 8e6, $"bad debt {adaptive("vaults.badDebt")}");
        Assert.True(adaptive("twap-manipulation.chosenMultiple") > 1.5);
        Assert.InRange(adaptive("twap-manipulation.profit"), 0.9 * fixedProfits.Max(), double.MaxValue);
    }

    private static Func<string, double> Simulate(params string[] overrides) => CampaignRuns.RunMeans(
        CampaignRuns.Read("oracle-window", ["twap-manipulation.repeat=false", .. overrides]) with { Paths = 8 },
        ("twap.window", 300),
        ("vaults.liquidationThreshold", 0.7));
}
