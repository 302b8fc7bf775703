namespace ScenarioGrid.Engine.Statistics;

/// <summary>The exact one-sided boundary of a group-sequential binomial test with error spending.</summary>
/// <remarks>
/// <para>
/// The boundary of a stage is the largest count that shows the probability of an event to be below a given value. If
/// the probability equals that value, the chance that the count is at or below the boundary in any stage is at most
/// 2.5 %. The first stage is the ordinary binomial test. Counts are discrete, so it uses less than 2.5 %, and the later
/// stages spend the rest (Lan and DeMets, Biometrika 70, 1983).
/// </para>
/// <para>
/// The recursion carries the distribution of the counts that have not yet crossed the boundary (Jennison and Turnbull,
/// "Group Sequential Methods with Applications to Clinical Trials", 2000, chapter 12).
/// </para>
/// <para>
/// A limit on p99 that starts with 384 paths passes in 100, 91, 2.5 and 0 % of runs if 0.25, 0.5, 1 and 2 % of all
/// paths breach it. It then takes 1,096, 3,112, 5,879 and 1,089 paths on average if every stage is judged.
/// </para>
/// </remarks>
internal static class BinomialBoundary
{
    private const double ErrorRate = 1 - Estimate.OneSidedLevel;

    /// <summary>The probability below which a count at either end of a distribution is dropped.</summary>
    private const double Negligible = 1e-20;

    /// <summary>Returns the boundary of each stage. It is -1 where even a count of 0 is not significant.</summary>
    /// <remarks>A stage is computed only when it is enumerated, because late stages are expensive.</remarks>
    /// <param name="stages">The stages in order.</param>
    /// <param name="probability">The probability of the event, above 0 and below 1.</param>
    public static IEnumerable<int> Compute(IEnumerable<TestStage> stages, double probability)
    {
        var open = new Counts(First: 0, [1]);
        var spent = 0.0;
        var spentByFirst = 0.0;
        var trials = 0;
        foreach (var (index, stage) in stages.Index())
        {
            open = Add(open, CreateBinomial(stage.Trials - trials, probability));
            trials = stage.Trials;

            var allowed = index == 0 ? ErrorRate : spentByFirst + stage.Progress * (ErrorRate - spentByFirst);
            var crossed = 0;
            while (spent + open.Probabilities[crossed] <= allowed)
            {
                spent += open.Probabilities[crossed++];
            }

            spentByFirst = index == 0 ? spent : spentByFirst;
            open = new Counts(open.First + crossed, open.Probabilities[crossed..]);
            yield return open.First - 1;
        }
    }

    /// <summary>Computes the binomial distribution outwards from its mode, by the ratios of adjacent terms.</summary>
    private static Counts CreateBinomial(int trials, double probability)
    {
        var odds = probability / (1 - probability);
        var mode = Math.Min(trials, (int)((trials + 1) * probability));
        List<double> terms = [1];
        var first = mode;
        for (; first > 0 && terms[^1] > Negligible; first--)
        {
            terms.Add(terms[^1] * first / (trials - first + 1) / odds);
        }

        terms.Reverse();
        for (var count = mode; count < trials && terms[^1] > Negligible; count++)
        {
            terms.Add(terms[^1] * (trials - count) / (count + 1) * odds);
        }

        var total = terms.Aggregate((sum, term) => sum + term);
        return new Counts(first, [.. terms.Select(term => term / total)]);
    }

    /// <summary>Returns the distribution of the sum of two independent counts.</summary>
    private static Counts Add(Counts earlier, Counts added)
    {
        var sums = new double[earlier.Probabilities.Length + added.Probabilities.Length - 1];
        for (var i = 0; i < earlier.Probabilities.Length; i++)
        {
            for (var j = 0; j < added.Probabilities.Length; j++)
            {
                sums[i + j] += earlier.Probabilities[i] * added.Probabilities[j];
            }
        }

        var last = Array.FindLastIndex(sums, sum => sum > Negligible);
        return new Counts(earlier.First + added.First, sums[..(last + 1)]);
    }

    /// <summary>The probabilities of consecutive counts, of which the lowest is <paramref name="First"/>.</summary>
    private readonly record struct Counts(int First, double[] Probabilities);
}
