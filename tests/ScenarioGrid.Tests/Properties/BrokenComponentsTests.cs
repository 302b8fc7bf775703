using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Tests.Properties.Broken;

namespace ScenarioGrid.Tests.Properties;

/// <summary>Tests that each property check detects a deliberately broken component.</summary>
public class BrokenComponentsTests
{
    private static readonly ComponentCatalog Catalog = new(typeof(ValidComponent).Assembly);

    // One defect can violate several properties. For example, shared state also makes block sizes matter.
    [Theory]
    [InlineData("sound")]
    [InlineData("broken-shared-state", "runs are reproducible", "block size does not matter",
        "checkpoints restore exactly", "start is idempotent", "paths are independent")]
    [InlineData("broken-block-split", "block size does not matter", "paths are independent")]
    [InlineData("broken-checkpoint", "checkpoints restore exactly")]
    [InlineData("broken-start", "start is idempotent")]
    [InlineData("broken-path-mixing", "paths are independent")]
    [InlineData("broken-neighbours", "paths are independent")]
    [InlineData("broken-division", "values are finite")]
    [InlineData("broken-bounds", "outputs within declared bounds")]
    [InlineData("broken-ledger", "value is conserved")]
    [InlineData("broken-allocation", "no allocation in a step")]
    [InlineData("broken-parameters", "every parameter matters")]
    public void Each_property_check_detects_its_broken_component(string kind, params string[] properties)
    {
        var caught = ComponentProperty.All.Where(l => l.FindViolation(Catalog.Components[kind]) is not null).Select(
            l => l.Name);
        Assert.Equal(properties, caught);
    }

    [Theory]
    [InlineData("sound-shock")]
    [InlineData("broken-dial", "stress input exists", "severity 0 is neutral", "values are finite")]
    [InlineData("broken-shock", "severity 0 is neutral", "values are finite", "values are deterministic",
        "no allocation", "every parameter matters")]
    public void Each_property_check_detects_its_broken_shock(string kind, params string[] properties)
    {
        var caught = ShockProperties.All.Where(l => l.Value(Catalog.Shocks[kind], Catalog) is not null).Select(
            l => l.Key);
        Assert.Equal(properties, caught);
    }

    [Fact]
    public void A_violation_names_the_kind_the_property_the_location_and_how_to_reproduce_it()
    {
        var breach = ComponentProperty.Get("outputs within declared bounds").FindViolation(
            Catalog.Components["broken-bounds"])!;
        Assert.StartsWith(
            "broken-bounds violates the property \"outputs within declared bounds\"\n  share = 1.00", breach,
            StringComparison.Ordinal);
        Assert.Contains("at tick ", breach, StringComparison.Ordinal);
        Assert.Contains(", path ", breach, StringComparison.Ordinal);
        Assert.Contains("is outside [0, 1]", breach, StringComparison.Ordinal);
        Assert.Contains("repeat: LAWS_SEED=1 dotnet test tests/ScenarioGrid.Tests", breach, StringComparison.Ordinal);
    }

    [Fact]
    public void An_unused_parameter_and_equivalent_choices_are_reported()
    {
        var breach = ComponentProperty.Get("every parameter matters").FindViolation(
            Catalog.Components["broken-parameters"])!;
        Assert.Contains("parameter rate affects no output or push", breach, StringComparison.Ordinal);
        Assert.Contains("parameter policy: trebles and also-trebles never differ", breach, StringComparison.Ordinal);
        Assert.DoesNotContain("doubles and", breach, StringComparison.Ordinal);
    }
}
