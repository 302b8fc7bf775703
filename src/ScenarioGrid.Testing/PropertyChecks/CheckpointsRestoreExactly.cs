namespace ScenarioGrid.Testing.PropertyChecks;

/// <summary>
/// The property that lanes hold all state, so a run restored into a new instance at any tick continues identically.
/// </summary>
internal sealed class CheckpointsRestoreExactly : ComponentProperty
{
    public override string Name => "checkpoints restore exactly";

    public override string? Check(TestSubject subject, int seed)
    {
        var trial = subject.GetTrial(seed);
        var testCase = trial.Case;
        var tick = 1 + testCase.Random(purpose: 1).Next(testCase.Ticks - 1);
        var restored = new PropertyRun(testCase, testCase.Paths) { RestoreAt = tick }.Record();
        return DescribeDivergence(
            testCase, $"without and with a checkpoint before tick {tick}", trial.Recording.FindDifference(restored));
    }
}
