using ScenarioGrid.Kernel.Numerics;

namespace ScenarioGrid.Testing.PropertyChecks;

/// <summary>The property that paths are independent, including those that share a SIMD vector.</summary>
internal sealed class PathsAreIndependent : ComponentProperty
{
    public override string Name => "paths are independent";

    public override int Scenarios => 12;

    public override string? Check(TestSubject subject, int seed)
    {
        var trial = subject.GetTrial(seed);
        var testCase = trial.Case;
        var reference = trial.Recording;
        var otherSeed = testCase.Random(2).Next();
        var other = InputSignals.Draw(
            subject, testCase.ListCounts, otherSeed, testCase.Ticks, testCase.TickSeconds, testCase.Paths);
        var mixed = new PropertyRun(testCase, testCase.Paths, testCase.Inputs.WithOddPathsOf(other)).Record();

        // Shifting the vector boundaries gives each path different neighbours but the same random numbers.
        var shift = 1 + testCase.Random(3).Next(Vec.MaxWidth - 1);
        var later = new PropertyRun(
            testCase, testCase.Paths, testCase.Inputs.Rotate(shift)) { FirstPath = shift }.Record();
        return DescribeDivergence(
            testCase, "even paths, with only the odd paths' inputs changed", reference.FindDifference(mixed, 2))
            ?? DescribeDivergence(
                testCase, $"vectors from path 0 and from path {shift}", reference.FindDifference(later, shift: shift));
    }
}
