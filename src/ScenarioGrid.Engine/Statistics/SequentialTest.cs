using ScenarioGrid.Kernel.Numerics;

namespace ScenarioGrid.Engine.Statistics;

/// <summary>The group-sequential test of the limits that the first paths of a case left undecided.</summary>
/// <remarks>
/// A limit on a percentile or a probability counts breaching paths, and is tested exactly (see
/// <see cref="BinomialBoundary"/>). Any other limit gets the interval of <see cref="Estimate.WidenForRepeatedTest"/>.
/// </remarks>
/// <param name="Stages">
/// The ascending numbers of paths at which the case may be tested. The first is that of the ordinary test.
/// </param>
/// <param name="Limits">The indices of the limits that are tested again.</param>
public sealed record SequentialTest(int[] Stages, int[] Limits)
{
    /// <summary>The number of paths of which every stage after the first is a multiple.</summary>
    public const int BlockPaths = 64;

    /// <summary>A stage adds one block, or about this part of the paths before it if that is more.</summary>
    private const int GrowthDivisor = 16;

    /// <summary>Returns the stages from one number of paths to another, both included.</summary>
    /// <param name="first">The paths of the first test.</param>
    /// <param name="last">The largest number of paths.</param>
    public static int[] CreateStages(int first, int last)
    {
        List<int> stages = [first];
        while (stages[^1] < last)
        {
            var blocks = stages[^1] / BlockPaths;
            var added = Math.Max(1, blocks / GrowthDivisor);
            stages.Add(Math.Min((blocks + added) * BlockPaths, last));
        }

        return [.. stages];
    }

    /// <summary>Returns the first later stage at which an undecided limit passes if no further path breaches it.
    /// </summary>
    /// <param name="toleratedShare">The share of the paths that may breach the limit, above 0 and below 1.</param>
    /// <param name="paths">The number of paths so far.</param>
    /// <param name="breaches">The number of those that breach the limit, or 0 if it is unknown.</param>
    /// <param name="definedShare">The share of the paths on which the measure has a value.</param>
    /// <returns>The number of paths, or null if even the last stage allows fewer breaches.</returns>
    public int? FindPassingStage(double toleratedShare, int paths, int breaches, double definedShare = 1)
    {
        var stages = Stages.Select(stage => CreateStage(stage, (int)(stage * definedShare)));
        foreach (var (stage, allowed) in Stages.Zip(BinomialBoundary.Compute(stages, toleratedShare)))
        {
            if (stage <= paths)
            {
                // The limit is undecided, so it has more breaches than the stages so far allow.
                breaches = Math.Max(breaches, allowed + 1);
            }
            else if (allowed >= breaches)
            {
                return stage;
            }
        }

        return null;
    }

    /// <summary>Returns the stages that a measure has passed through. The last one has all its values.</summary>
    /// <param name="values">The values in path order. A path on which the measure is undefined is no trial.</param>
    internal TestStage[] GetCompletedStages(ReadOnlySpan<double> values)
    {
        var total = values.Length;
        var stages = new List<TestStage>();
        var trials = 0;
        var path = 0;
        foreach (var end in Stages.Where(stage => stage < total).Append(total))
        {
            for (; path < end; path++)
            {
                trials += double.IsNaN(values[path]) ? 0 : 1;
            }

            stages.Add(CreateStage(end, trials));
        }

        return [.. stages];
    }

    private TestStage CreateStage(int paths, int trials)
    {
        if (paths <= Stages[0] || paths >= Stages[^1])
        {
            return new TestStage(trials, Progress: paths <= Stages[0] ? 0 : 1);
        }

        var progress = LaneMath.Log((double)paths / Stages[0]) / LaneMath.Log((double)Stages[^1] / Stages[0]);
        return new TestStage(trials, progress);
    }
}

/// <summary>One stage of a group-sequential test.</summary>
/// <param name="Trials">The number of values so far.</param>
/// <param name="Progress">The share of the error rate left by the first stage that may be spent up to this one.</param>
internal readonly record struct TestStage(int Trials, double Progress);
