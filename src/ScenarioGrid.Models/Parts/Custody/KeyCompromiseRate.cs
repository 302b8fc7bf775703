namespace ScenarioGrid.Models.Parts.Custody;

/// <summary>
/// Analytical rate at which a signing quorum is compromised, an event too rare to estimate from thousands of paths.
/// </summary>
internal static class KeyCompromiseRate
{
    /// <summary>
    /// Minimum key rotation rate per year. Keys without scheduled rotation are assumed to be replaced with the system
    /// after ten years.
    /// </summary>
    private const double MinRotation = 0.1;

    /// <summary>Computes the long-run annual rate at which an attacker obtains enough keys to sign.</summary>
    /// <remarks>
    /// <para>
    /// An organisation holds h keys, is breached at the rate b and rotates its keys at the rate r. A breach compromises
    /// one key, and each further key with probability c. The long-run probability that j of its keys are compromised is
    /// share(j), and T(i, j) is the probability that a breach raises that number from i to j. P(s) is the probability
    /// that s keys of the other organisations are compromised.
    /// </para>
    /// <code>
    /// T(i, j)   = choose(h - i - 1, j - i - 1) * c^(j - i - 1) * (1 - c)^(h - j)
    /// share(0)  = r / (b + r)
    /// share(j)  = b * (sum over i below j of share(i) * T(i, j)) / (r + b)        divided by r alone for j = h
    /// crossings = b * sum over organisations, s, i and j of P(s) * share(i) * T(i, j)
    ///             where s + i is below the threshold and s + j is not
    /// rate      = commonCause + crossings / Pr(fewer keys are compromised than the threshold)
    /// </code>
    /// <para>
    /// The division excludes the time during which the attacker holds enough keys, because that state ends quickly with
    /// a rotation of all keys. If thefts are frequent, the rate starting from uncompromised keys is lower than this.
    /// </para>
    /// <para>Source: derived for this model from the balance equations of a birth-death process.</para>
    /// </remarks>
    public static double TheftsPerYear(KeyParameters p)
    {
        var rotationRate = Math.Max(p.KeyRotation, MinRotation);
        var keyCounts = Enumerable.Range(0, p.Organisations)
            .Select(organisation => (int)p.HeldBy(organisation))
            .Where(keys => keys > 0)
            .ToArray();
        var distributions = keyCounts
            .Distinct()
            .ToDictionary(keys => keys, keys => CompromisedKeyDistribution(keys, rotationRate, p));
        var rate = 0.0;
        var overall = keyCounts.Aggregate(new[] { 1.0 }, (sum, keys) => Convolve(sum, distributions[keys]));
        foreach (var (ownKeys, organisations) in keyCounts.CountBy(keys => keys))
        {
            var others = keyCounts.ToList();
            others.Remove(ownKeys);
            var elsewhere = others.Aggregate(new[] { 1.0 }, (sum, keys) => Convolve(sum, distributions[keys]));
            rate += organisations * p.KeyCompromise * Crossings(elsewhere, distributions[ownKeys], p);
        }

        return p.CommonCause + rate / overall.Take((int)p.Threshold).Sum();
    }

    /// <summary>Returns the stationary distribution of the number of compromised keys in one organisation.</summary>
    private static double[] CompromisedKeyDistribution(int held, double rotationRate, KeyParameters p)
    {
        var share = new double[held + 1];
        share[0] = rotationRate / (p.KeyCompromise + rotationRate);
        for (var j = 1; j <= held; j++)
        {
            var inflow = Enumerable.Range(0, j).Sum(i => share[i] * TransitionProbability(held, i, j, p.Correlation));
            share[j] = p.KeyCompromise * inflow / (rotationRate + (j < held ? p.KeyCompromise : 0));
        }

        return share;
    }

    /// <summary>Returns the probability that a breach raises an organisation's compromised keys from i to j.</summary>
    private static double TransitionProbability(int held, int i, int j, double correlation)
    {
        var others = held - i - 1;
        var furtherKeys = j - i - 1;
        return BinomialTail.AtLeast(others, furtherKeys, correlation)
            - (furtherKeys < others ? BinomialTail.AtLeast(others, furtherKeys + 1, correlation) : 0);
    }

    /// <summary>
    /// Returns the probability that a breach of one organisation takes the total of compromised keys from below the
    /// threshold to at least the threshold.
    /// </summary>
    private static double Crossings(double[] elsewhere, double[] own, KeyParameters p)
    {
        var held = own.Length - 1;
        var crossings = 0.0;
        for (var s = 0; s < Math.Min(elsewhere.Length, p.Threshold); s++)
        {
            for (var i = 0; i < held && s + i < p.Threshold; i++)
            {
                for (var j = Math.Max((int)p.Threshold - s, i + 1); j <= held; j++)
                {
                    crossings += elsewhere[s] * own[i] * TransitionProbability(held, i, j, p.Correlation);
                }
            }
        }

        return crossings;
    }

    /// <summary>Returns the distribution of the sum of two independent counts.</summary>
    private static double[] Convolve(double[] a, double[] b)
    {
        var sum = new double[a.Length + b.Length - 1];
        for (var i = 0; i < a.Length; i++)
        {
            for (var j = 0; j < b.Length; j++)
            {
                sum[i + j] += a[i] * b[j];
            }
        }

        return sum;
    }
}
