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
        var otherSeed = testCase.Random(purpose: 2).Next();
        var otherInputs = InputSignals.Draw(
            subject, testCase.ListCounts, otherSeed, testCase.Ticks, testCase.TickSeconds, testCase.Paths);
        var oddPathsChanged = new PropertyRun(testCase, testCase.Paths, testCase.Inputs.WithOddPathsOf(otherInputs));
        var evenPathDifference = reference.FindDifference(oddPathsChanged.Record(), pathStep: 2);

        // Shifting the vector boundaries gives each path different neighbours but the same random numbers.
        var shift = 1 + testCase.Random(purpose: 3).Next(Vec.MaxWidth - 1);
        var shifted = new PropertyRun(testCase, testCase.Paths, testCase.Inputs.Rotate(shift)) { FirstPath = shift };
        var shiftDifference = reference.FindDifference(shifted.Record(), shift: shift);
        return DescribeDivergence(testCase, "even paths, with only the odd paths' inputs changed", evenPathDifference)
            ?? DescribeDivergence(testCase, $"vectors from path 0 and from path {shift}", shiftDifference);
    }
}
