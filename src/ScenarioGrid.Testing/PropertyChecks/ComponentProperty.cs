namespace ScenarioGrid.Testing.PropertyChecks;

/// <summary>A property that every component must satisfy, checked on random scenarios.</summary>
internal abstract class ComponentProperty
{
    /// <summary>All component properties.</summary>
    public static IReadOnlyList<ComponentProperty> All { get; } =
    [
        new RunsAreReproducible(),
        new BlockSizeDoesNotMatter(),
        new CheckpointsRestoreExactly(),
        new StartIsIdempotent(),
        new PathsAreIndependent(),
        new ValuesAreFinite(),
        new OutputsWithinBounds(),
        new ValueIsConserved(),
        new StepAllocatesNothing(),
        new EveryParameterMatters(),
        new RisksAreDeclared(),
        new CumulativeLossesNeverShrink(),
    ];

    /// <summary>The name of the property in test output.</summary>
    public abstract string Name { get; }

    /// <summary>Number of random scenarios to check.</summary>
    public virtual int Scenarios => 8;

    /// <summary>Checks one scenario, and returns a description of the violation or null.</summary>
    public abstract string? Check(TestSubject subject, int seed);

    /// <summary>Checks all scenarios, and returns a description of the first violation or null.</summary>
    public string? FindViolation(TestSubject subject) => Enumerable.Range(subject.FirstScenario, Scenarios)
        .Select(seed => CheckAndCatch(subject, seed))
        .FirstOrDefault(violation => violation is not null);

    /// <summary>Describes where two runs diverge, or returns null if they do not.</summary>
    protected static string? DescribeDivergence(PropertyCase testCase, string comparison, Difference? difference) =>
        difference is null
            ? null
            : $"  {comparison}: {difference}\n{testCase.Describe(Math.Max(difference.Tick, 0), difference.Path)}";

    private string? CheckAndCatch(TestSubject subject, int seed)
    {
        try
        {
            return Check(subject, seed);
        }
        catch (Exception exception)
        {
            return $"  scenario {seed} threw {exception}";
        }
    }
}
