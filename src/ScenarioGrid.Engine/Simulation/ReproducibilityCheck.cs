using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Kernel.Numerics;

namespace ScenarioGrid.Engine.Simulation;

/// <summary>
/// A check that reruns cells in this process, with a different block size, and compares the results bit for bit with
/// the stored ones.
/// </summary>
public static class ReproducibilityCheck
{
    /// <summary>
    /// Samples cells without replacement and returns them in cell order. The seed determines the sample.
    /// </summary>
    /// <param name="seed">The campaign's seed.</param>
    /// <param name="known">The results to sample from, in cell order. They are streamed, not buffered.</param>
    /// <param name="count">The sample size. If there are fewer results, all are returned.</param>
    public static IReadOnlyList<CellResult> Sample(ulong seed, IEnumerable<CellResult> known, int count)
    {
        var key = PhiloxKey.Create(seed, "verify");
        uint Draw(long cell) => Philox.Generate(new((uint)cell, (uint)(cell >> 32), 0, 0), key).W0;

        // Keep the cells with the smallest random draws. The queue evicts the largest draw first.
        var chosen = new PriorityQueue<CellResult, (uint Draw, long Cell)>(
            Comparer<(uint, long)>.Create((a, b) => b.CompareTo(a)));
        foreach (var result in known)
        {
            chosen.Enqueue(result, (Draw(result.Cell), result.Cell));
            if (chosen.Count > count)
            {
                chosen.Dequeue();
            }
        }

        return [.. chosen.UnorderedItems.Select(c => c.Element).OrderBy(r => r.Cell)];
    }

    /// <summary>Returns a block size that differs from the given one.</summary>
    public static int GetAlternativeBlockSize(int blockPaths) => blockPaths == 64 ? 128 : 64;

    /// <summary>Returns the cells whose recomputed results differ from the stored ones.</summary>
    /// <param name="plan">The campaign's plan, with the block size to use for the rerun.</param>
    /// <param name="stored">The stored results.</param>
    /// <param name="onCellChecked">Called after each cell, from any thread.</param>
    /// <param name="stop">Cancels the check between time slices.</param>
    public static IReadOnlyList<long> FindMismatches(
        ScenarioPlan plan, IReadOnlyList<CellResult> stored, Action onCellChecked, CancellationToken stop)
    {
        var different = new SortedSet<long>();
        var options = new ParallelOptions
        {
            CancellationToken = stop,
            MaxDegreeOfParallelism = Environment.ProcessorCount,
        };
        Parallel.ForEach(stored, options, result =>
        {
            var recomputed = CellRunner.Run(plan, [result.Cell], cancellationToken: stop)[0];
            if (!recomputed.ToCanonicalBytes().AsSpan().SequenceEqual(result.ToCanonicalBytes()))
            {
                lock (different)
                {
                    different.Add(result.Cell);
                }
            }

            onCellChecked();
        });
        return [.. different];
    }
}
