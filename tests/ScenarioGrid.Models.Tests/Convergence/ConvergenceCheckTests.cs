using ScenarioGrid.Testing.Convergence;

namespace ScenarioGrid.Models.Tests.Convergence;

/// <summary>Tests that the convergence check finds each planted defect, and nothing else.</summary>
public class ConvergenceCheckTests
{
    private static readonly ComponentCatalog Catalog = new(typeof(PlantedDefects).Assembly);

    [Theory]
    [Trait("Length", "Long")]
    [InlineData(Defect.None)]
    [InlineData(Defect.LimitPerTick, "paid")]
    [InlineData(Defect.CachedTickLength, "runningCost")]
    [InlineData(Defect.IndexTimesSeconds, "age")]
    [InlineData(Defect.DelayRoundedToTicks, "quoteError")]
    [InlineData(Defect.ProbabilityPerTick, "faults")]
    [InlineData(Defect.NoisePerTick, "noise")]
    [InlineData(Defect.OnlyAtHours, "runningCost")]
    public void The_check_reports_exactly_the_port_with_the_defect(Defect defect, params string[] ports) =>
        Assert.Equal(ports, FindFailures(defect).Select(failure => failure.Port));

    [Fact]
    public void Ticks_above_the_declared_limit_are_not_checked()
    {
        Assert.Empty(FindFailures(Defect.OnlyAtHours, longestTick: 3600));
        Assert.NotEmpty(FindFailures(Defect.OnlyAtHours, longestTick: 4 * 3600));
    }

    [Fact]
    public void A_limit_of_one_block_does_not_excuse_a_parameter_per_tick() =>
        Assert.Equal("paid", Assert.Single(FindFailures(Defect.LimitPerTick, longestTick: 12)).Port);

    [Fact]
    public void A_failure_shows_the_port_the_values_and_the_steps() => Assert.Equal(
        "  runningCost: total 28800 and 18000 (tolerance 1.44E+03) at ticks of 3s and 3s then 12s; "
            + "Pulse inputs over 48m, defect = cached-tick-length",
        Assert.Single(FindFailures(Defect.CachedTickLength)).ToString());

    [Fact]
    public void An_attack_that_is_never_attempted_does_not_pass() => Assert.Equal(
        ConvergenceFailure.NotExercised,
        Assert.Single(ConvergenceCheck.FindFailures(Catalog.Components["idle-attack"], Catalog)).Port);

    [Fact]
    public void A_setup_with_an_unknown_name_is_rejected()
    {
        var setup = new ConvergenceSetup { Inputs = new Dictionary<string, double> { ["market.prize"] = 1 } };
        Assert.Throws<ArgumentException>(
            () => ConvergenceCheck.FindFailures(Catalog.Components["planted-defects"], Catalog, setup));
    }

    private static IReadOnlyList<ConvergenceFailure> FindFailures(Defect defect, double longestTick = 1e6)
    {
        var parameters = new Dictionary<string, double> { ["defect"] = (int)defect, ["longestTick"] = longestTick };
        return ConvergenceCheck.FindFailures(
            Catalog.Components["planted-defects"], Catalog, new ConvergenceSetup { Parameters = parameters });
    }
}
