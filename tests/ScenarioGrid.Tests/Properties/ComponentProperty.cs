using ScenarioGrid.Kernel.Components;

namespace ScenarioGrid.Tests.Properties;

/// <summary>A property that every component must satisfy, checked on random scenarios.</summary>
internal abstract class ComponentProperty
{
    /// <summary>All component properties.</summary>
    public static IReadOnlyList<ComponentProperty> All { get; } =
    [
        new RunsAreReproducible(), new BlockSizeDoesNotMatter(), new CheckpointsRestoreExactly(),
        new StartIsIdempotent(),
        new PathsAreIndependent(), new ValuesAreFinite(), new OutputsWithinBounds(), new ValueIsConserved(),
        new StepAllocatesNothing(), new EveryParameterMatters(),
    ];

    /// <summary>The name of the property in test output.</summary>
    public abstract string Name { get; }

    /// <summary>Number of random scenarios to check.</summary>
    public virtual int Scenarios => 8;

    /// <summary>Checks one scenario, and returns a description of the violation or null.</summary>
    public abstract string? Check(ComponentKind kind, int seed);

    /// <summary>Returns the property with the given name.</summary>
    public static ComponentProperty Get(string name) => All.Single(l => l.Name == name);

    /// <summary>Checks all scenarios. Returns the first violation with a command that reproduces it, or null.</summary>
    public string? FindViolation(ComponentKind kind)
    {
        var only = Environment.GetEnvironmentVariable("LAWS_SEED");
        var seeds = only is null ? Enumerable.Range(1, Scenarios) : [int.Parse(only)];
        foreach (var seed in seeds)
        {
            if (CheckSafely(kind, seed) is { } violation)
            {
                return $"{kind.Name} violates the property \"{Name}\"\n{violation}\n  repeat: LAWS_SEED={seed} "
                    + $"dotnet test tests/ScenarioGrid.Tests --filter \"DisplayName~{kind.Name}\"";
            }
        }

        return null;
    }

    private string? CheckSafely(ComponentKind kind, int seed)
    {
        try
        {
            return Check(kind, seed);
        }
        catch (Exception e) when (e is not Xunit.Sdk.XunitException)
        {
            return $"  scenario {seed} threw {e}";
        }
    }

    /// <summary>Describes where two runs diverge, or returns null if they do not.</summary>
    protected static string? DescribeDivergence(PropertyCase testCase, string what, Difference? difference) =>
        difference is null ? null
        : $"  {what}: {difference}\n{testCase.Describe(Math.Max(difference.Tick, 0), difference.Path)}";
}
