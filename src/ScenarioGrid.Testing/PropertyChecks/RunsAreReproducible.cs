namespace ScenarioGrid.Testing.PropertyChecks;

/// <summary>The property that runs are reproducible: no clock, shared state or private randomness is used.</summary>
internal sealed class RunsAreReproducible : ComponentProperty
{
    public override string Name => "runs are reproducible";

    public override string? Check(TestSubject subject, int seed)
    {
        var trial = subject.GetTrial(seed);
        var testCase = trial.Case;
        return DescribeDivergence(testCase, "first run and second run",
            trial.Recording.FindDifference(new PropertyRun(testCase, testCase.Paths).Record()));
    }
}
