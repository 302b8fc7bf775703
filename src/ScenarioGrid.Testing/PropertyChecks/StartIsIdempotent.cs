namespace ScenarioGrid.Testing.PropertyChecks;

/// <summary>
/// The property that calling Start again changes nothing. The engine calls it several times, so that components in
/// earlier stages can read the initial values of those in later stages.
/// </summary>
internal sealed class StartIsIdempotent : ComponentProperty
{
    public override string Name => "start is idempotent";

    public override int Scenarios => 4;

    public override string? Check(TestSubject subject, int seed)
    {
        var trial = subject.GetTrial(seed);
        var testCase = trial.Case;
        return DescribeDivergence(testCase, "with three and with four initialisation passes",
            trial.Recording.FindDifference(new PropertyRun(testCase, testCase.Paths) { StartPasses = 4 }.Record()));
    }
}
