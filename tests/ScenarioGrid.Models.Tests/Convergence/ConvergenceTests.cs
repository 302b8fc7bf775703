using ScenarioGrid.Testing.Convergence;

namespace ScenarioGrid.Models.Tests.Convergence;

/// <summary>Checks that no built-in component depends on the tick, except for the known failures.</summary>
[Trait("Run", "Nightly")]
public class ConvergenceTests
{
    private static readonly ComponentCatalog Catalog = BuiltInComponents.Catalog;

    /// <remarks>A rule does nothing without formulas. RuleFormulaTests runs some at different ticks.</remarks>
    public static TheoryData<string> Components => [.. Catalog.Components.Keys.Except(["rule"])];

    [Theory]
    [MemberData(nameof(Components))]
    [Trait("Length", "Long")]
    public void Results_do_not_depend_on_the_tick(string kind)
    {
        var failures = ConvergenceSetups.Get(kind)
            .SelectMany(setup => ConvergenceCheck.FindFailures(Catalog.Components[kind], Catalog, setup))
            .DistinctBy(failure => failure.Port)
            .ToArray();
        var known = KnownFailures.GetPorts(kind);
        string[] problems =
        [
            .. failures.Where(failure => !known.Contains(failure.Port)).Select(failure => failure.ToString()),
            .. known.Except(failures.Select(failure => failure.Port))
                .Select(port => $"  {port}: passes now; remove it from KnownFailures/{kind}.txt"),
        ];

        Assert.True(problems.Length == 0, $"{kind}\n{string.Join('\n', problems)}");
    }

    [Fact]
    [Trait("Covers", "EveryKind")]
    public void Every_known_failure_and_setup_belongs_to_a_kind() =>
        Assert.Empty(KnownFailures.Kinds.Concat(ConvergenceSetups.Kinds).Except(Catalog.Components.Keys));
}
