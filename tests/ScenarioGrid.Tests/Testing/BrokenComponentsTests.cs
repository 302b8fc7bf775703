using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Testing;
using ScenarioGrid.Tests.Testing.Broken;

namespace ScenarioGrid.Tests.Testing;

/// <summary>Tests that each property check detects a deliberately broken component.</summary>
public class BrokenComponentsTests
{
    private static readonly ComponentCatalog Catalog = new(typeof(ValidComponent).Assembly);

    // One defect can violate several properties. For example, shared state also makes block sizes matter.
    [Theory]
    [InlineData("valid-component")]
    [InlineData("broken-shared-state", "runs are reproducible", "block size does not matter",
        "checkpoints restore exactly", "start is idempotent", "paths are independent")]
    [InlineData("broken-block-split", "block size does not matter", "paths are independent")]
    [InlineData("broken-checkpoint", "checkpoints restore exactly")]
    [InlineData("broken-start", "start is idempotent")]
    [InlineData("broken-path-mixing", "paths are independent")]
    [InlineData("broken-neighbours", "paths are independent")]
    [InlineData("broken-division", "values are finite")]
    [InlineData("broken-bounds", "outputs within declared bounds")]
    [InlineData("broken-conservation", "value is conserved")]
    [InlineData("broken-allocation", "no allocation in a step")]
    [InlineData("broken-parameters", "every parameter matters")]
    [InlineData("broken-declarations", "risks are declared", "cumulative losses never shrink")]
    public void Each_property_check_detects_its_broken_component(string kind, params string[] properties)
    {
        var violations = CommonProperties.FindViolations(Catalog.Components[kind], Catalog, checksConvergence: false);
        Assert.Equal(properties, violations.Select(violation => violation.Property));
    }

    [Theory]
    [InlineData("valid-shock")]
    [InlineData("broken-stress-input", "stress input exists", "severity 0 is neutral", "values are finite")]
    [InlineData("broken-shock", "severity 0 is neutral", "values are finite", "values are deterministic",
        "no allocation", "every parameter matters")]
    public void Each_property_check_detects_its_broken_shock(string kind, params string[] properties)
    {
        var violations = CommonProperties.FindViolations(Catalog.Shocks[kind], Catalog);
        Assert.Equal(properties, violations.Select(violation => violation.Property));
    }

    [Fact]
    public void Only_missing_and_wrong_declarations_are_reported()
    {
        var kind = Catalog.Components["broken-declarations"];
        var members = kind.Parameters.Select(p => p.Name).Concat(kind.Ports.Select(p => p.Name));
        var violation = CommonProperties.FindViolations(kind, Catalog, checksConvergence: false)[0];
        var reported = violation.Details.Split('\n').Select(line => line.Trim().Split(' ')[0]);
        Assert.Equal(members.Where(name => name.StartsWith("bad", StringComparison.Ordinal)).Order(), reported.Order());
    }

    [Fact]
    public void An_undeclared_duration_delays_losses_and_an_undeclared_loss_has_a_peak()
    {
        var kind = Catalog.Components["broken-declarations"];
        Assert.NotNull(kind.Parameters[kind.IndexOf("badWait")].LossDelay);
        Assert.Null(kind.Parameters[kind.IndexOf("wait")].LossDelay);
        Assert.Equal(new PortPeak("badLoss", Aggregation.Max), kind.FindPort("badLoss")?.Peak);
        Assert.Null(kind.FindPort("unpaid")?.Peak);
    }

    [Fact]
    public void A_valid_component_and_a_valid_shock_pass()
    {
        CommonProperties.Verify<ValidComponent>();
        CommonProperties.Verify<ValidShock>();
    }

    [Fact]
    public void A_class_that_declares_no_kind_is_rejected() =>
        Assert.Throws<ArgumentException>(() => CommonProperties.Verify<BrokenComponentsTests>());

    [Fact]
    public void A_violation_names_the_kind_the_property_the_location_and_the_scenario()
    {
        var message = Assert.Throws<ComponentAssertionException>(() => CommonProperties.Verify<BrokenBounds>()).Message;
        Assert.StartsWith(
            "broken-bounds violates the property \"outputs within declared bounds\"\n  share = 1.00", message,
            StringComparison.Ordinal);
        Assert.Contains("at tick ", message, StringComparison.Ordinal);
        Assert.Contains(", path ", message, StringComparison.Ordinal);
        Assert.Contains("is outside [0, 1]", message, StringComparison.Ordinal);
        Assert.Contains("scenario 1: ", message, StringComparison.Ordinal);
    }

    [Fact]
    public void An_unused_parameter_and_equivalent_choices_are_reported()
    {
        var violations = CommonProperties.FindViolations(
            Catalog.Components["broken-parameters"], Catalog, checksConvergence: false);
        var message = Assert.Single(violations).Details;
        Assert.Contains("parameter rate affects no output or push", message, StringComparison.Ordinal);
        Assert.Contains("parameter policy: trebles and also-trebles never differ", message, StringComparison.Ordinal);
        Assert.DoesNotContain("doubles and", message, StringComparison.Ordinal);
    }
}
