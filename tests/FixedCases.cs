using CsCheck;

namespace ScenarioGrid;

/// <summary>Makes property-based tests use the same cases in every run, regardless of the number of threads.</summary>
/// <remarks>
/// CsCheck derives only the first case from a given seed, and seeds all others from the clock. These extension methods
/// pass a fixed seed for every case. The compiler prefers them to those of CsCheck because they are declared in a
/// namespace that encloses the tests. If CsCheck_Time or CsCheck_Seed is set, CsCheck runs its normal random search.
/// </remarks>
internal static class FixedCases
{
    /// <summary>True if CsCheck is configured to search for new cases.</summary>
    public static bool IsSearch => Check.Time >= 0 || Check.Seed is not null;

    public static void Sample<T>(this Gen<T> gen, Action<T> assert, long iter = -1)
    {
        if (IsSearch)
        {
            Check.Sample(gen, assert, iter: iter);
            return;
        }

        foreach (var seed in Seeds(iter))
        {
            Check.Sample(gen, assert, seed: seed, iter: 1, threads: 1);
        }
    }

    public static void Sample<T1, T2>(this Gen<(T1, T2)> gen, Action<T1, T2> assert, long iter = -1) =>
        gen.Sample(t => assert(t.Item1, t.Item2), iter);

    public static void Sample<T1, T2, T3>(this Gen<(T1, T2, T3)> gen, Action<T1, T2, T3> assert, long iter = -1) =>
        gen.Sample(t => assert(t.Item1, t.Item2, t.Item3), iter);

    public static void Sample<T1, T2, T3, T4>(
        this Gen<(T1, T2, T3, T4)> gen, Action<T1, T2, T3, T4> assert, long iter = -1) =>
        gen.Sample(t => assert(t.Item1, t.Item2, t.Item3, t.Item4), iter);

    public static void Sample<T1, T2, T3, T4, T5>(
        this Gen<(T1, T2, T3, T4, T5)> gen, Action<T1, T2, T3, T4, T5> assert, long iter = -1) =>
        gen.Sample(t => assert(t.Item1, t.Item2, t.Item3, t.Item4, t.Item5), iter);

    public static void Sample<T1, T2, T3, T4, T5, T6>(
        this Gen<(T1, T2, T3, T4, T5, T6)> gen, Action<T1, T2, T3, T4, T5, T6> assert, long iter = -1) =>
        gen.Sample(t => assert(t.Item1, t.Item2, t.Item3, t.Item4, t.Item5, t.Item6), iter);

    public static void Sample<T1, T2, T3, T4, T5, T6, T7>(
        this Gen<(T1, T2, T3, T4, T5, T6, T7)> gen, Action<T1, T2, T3, T4, T5, T6, T7> assert, long iter = -1) =>
        gen.Sample(t => assert(t.Item1, t.Item2, t.Item3, t.Item4, t.Item5, t.Item6, t.Item7), iter);

    public static async Task SampleAsync<T>(this Gen<T> gen, Func<T, Task> assert, long iter = -1)
    {
        if (IsSearch)
        {
            await Check.SampleAsync(gen, assert, iter: iter);
            return;
        }

        foreach (var seed in Seeds(iter))
        {
            await Check.SampleAsync(gen, assert, seed: seed, iter: 1, threads: 1);
        }
    }

    private static IEnumerable<string> Seeds(long iter)
    {
        var random = new PCG(1, 18);
        for (var remaining = iter < 0 ? Check.Iter : iter; remaining > 0; remaining--)
        {
            yield return new PCG(1, random.Next64()).ToString();
        }
    }
}
