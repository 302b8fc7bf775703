using ScenarioGrid.Testing;
using ScenarioGrid.Tests.Testing.Broken;

namespace ScenarioGrid.Tests.Testing;

/// <summary>Tests that the numeric assertions for component authors fail when they should.</summary>
public class NumericAssertionTests
{
    [Theory]
    [InlineData(1.41)]
    [InlineData(double.NaN)]
    public void A_mean_outside_four_standard_errors_fails(double actual)
    {
        // The standard error is 0.1, so a mean of up to 1.4 is accepted.
        StandardErrors.AssertMean(expected: 1, actual: 1.39, deviation: 1, paths: 100);
        Assert.Throws<ComponentAssertionException>(() => StandardErrors.AssertMean(1, actual, 1, 100));
    }

    [Fact]
    public void A_sample_that_is_too_noisy_to_detect_an_error_fails() =>
        Assert.Throws<ComponentAssertionException>(() => StandardErrors.AssertMean(1, [0, 2]));

    [Fact]
    public void The_balance_checker_detects_an_unreported_outflow()
    {
        var component = new BrokenConservation();
        var harness = new Harness(component).Start();
        var checker = new BalanceChecker(component, "usd", harness.Paths);
        checker.Check();

        harness.Step();

        Assert.Throws<ComponentAssertionException>(checker.Check);
    }
}
