using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Kernel.Numerics;

namespace ScenarioGrid.Tests.Properties;

/// <summary>The property that runs are reproducible: no clock, shared state or private randomness is used.</summary>
internal sealed class RunsAreReproducible : ComponentProperty
{
    public override string Name => "runs are reproducible";

    public override string? Check(ComponentKind kind, int seed)
    {
        var trial = TrialCache.Get(kind, seed);
        var testCase = trial.Case;
        return DescribeDivergence(testCase, "first run and second run",
            trial.Recording.FindDifference(new PropertyRun(testCase, testCase.Paths).Record()));
    }
}

/// <summary>
/// The property that results do not depend on how paths are split into blocks, even though one instance is reused for
/// all blocks.
/// </summary>
internal sealed class BlockSizeDoesNotMatter : ComponentProperty
{
    private const int Paths = 64;

    public override string Name => "block size does not matter";

    public override int Scenarios => 4;

    public override string? Check(ComponentKind kind, int seed)
    {
        var testCase = PropertyCase.DrawStandard(kind, seed, Paths);
        var whole = new PropertyRun(testCase, Paths).Record();
        return new[] { Vec.MaxWidth, 2 * Vec.MaxWidth }
            .Select(block => DescribeDivergence(testCase, $"one block of {Paths} and blocks of {block}",
                whole.FindDifference(new PropertyRun(testCase, block).Record())))
            .FirstOrDefault(b => b is not null);
    }
}

/// <summary>
/// The property that lanes hold all state, so a run restored into a new instance at any tick continues identically.
/// </summary>
internal sealed class CheckpointsRestoreExactly : ComponentProperty
{
    public override string Name => "checkpoints restore exactly";

    public override string? Check(ComponentKind kind, int seed)
    {
        var trial = TrialCache.Get(kind, seed);
        var testCase = trial.Case;
        var at = 1 + testCase.Random(1).Next(testCase.Ticks - 1);
        return DescribeDivergence(testCase, $"without and with a checkpoint before tick {at}",
            trial.Recording.FindDifference(new PropertyRun(testCase, testCase.Paths) { RestoreAt = at }.Record()));
    }
}

/// <summary>
/// The property that Start is idempotent. It runs in several passes, so that earlier stages can read the initial values
/// of later ones.
/// </summary>
internal sealed class StartIsIdempotent : ComponentProperty
{
    public override string Name => "start is idempotent";

    public override int Scenarios => 4;

    public override string? Check(ComponentKind kind, int seed)
    {
        var trial = TrialCache.Get(kind, seed);
        var testCase = trial.Case;
        return DescribeDivergence(testCase, "with three and with four initialisation passes",
            trial.Recording.FindDifference(new PropertyRun(testCase, testCase.Paths) { StartPasses = 4 }.Record()));
    }
}

/// <summary>The property that paths are independent, including those that share a SIMD vector.</summary>
internal sealed class PathsAreIndependent : ComponentProperty
{
    public override string Name => "paths are independent";

    public override int Scenarios => 12;

    public override string? Check(ComponentKind kind, int seed)
    {
        var trial = TrialCache.Get(kind, seed);
        var testCase = trial.Case;
        var plain = trial.Recording;
        var other = InputSignals.Draw(
            kind, testCase.ListCounts, testCase.Random(2).Next(), testCase.Ticks, testCase.TickSeconds, testCase.Paths);
        var mixed = new PropertyRun(testCase, testCase.Paths, testCase.Inputs.WithOddPathsOf(other)).Record();

        // Shifting the vector boundaries gives each path different neighbours but the same random numbers.
        var shift = 1 + testCase.Random(3).Next(Vec.MaxWidth - 1);
        var later = new PropertyRun(
            testCase, testCase.Paths, testCase.Inputs.Rotate(shift)) { FirstPath = shift }.Record();
        return DescribeDivergence(
            testCase, "even paths, with only the odd paths' inputs changed", plain.FindDifference(mixed, 2))
            ?? DescribeDivergence(
                testCase, $"vectors from path 0 and from path {shift}", plain.FindDifference(later, shift: shift));
    }
}
