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
    /// <code>
    /// share(0)  = renewal / (breach + renewal)                   for an organisation with h keys, j of them lost
    /// share(j)  = breach sum over i below j of share(i) take(i, j) / (renewal + breach [j below h])
    /// take(i,j) = C(h-i-1, j-i-1) c^(j-i-1) (1-c)^(h-j)          each further key is lost with probability c
    /// crossings = breach sum over organisations, i, j and keys s lost elsewhere of
    ///             P(s) share(i) take(i, j), where s + i is below the threshold and s + j is not
    /// rate      = common + crossings / P(all keys lost are fewer than the threshold)
    /// </code>
    /// <para>
    /// The division excludes the time during which the attacker holds enough keys, because that state ends quickly with
    /// a rotation of all keys. If thefts are frequent, the rate starting from uncompromised keys is lower than this.
    /// </para>
    /// <para>Source: derived for this model from the balance equations of a birth-death process.</para>
    /// </remarks>
    public static double TheftsPerYear(KeyParameters p)
    {
        var renewal = Math.Max(p.KeyRotation, MinRotation);
        var held = Enumerable.Range(0, p.Organisations).Select(o => (int)p.HeldBy(o)).Where(h => h > 0).ToArray();
        var lost = held.Distinct().ToDictionary(h => h, h => CompromisedKeyDistribution(h, renewal, p));
        var rate = 0.0;
        var all = held.Aggregate(new[] { 1.0 }, (sum, h) => Convolve(sum, lost[h]));
        foreach (var (keys, count) in held.CountBy(h => h))
        {
            var others = held.ToList();
            others.Remove(keys);
            var elsewhere = others.Aggregate(new[] { 1.0 }, (sum, h) => Convolve(sum, lost[h]));
            rate += count * p.KeyCompromise * Crossings(elsewhere, lost[keys], p);
        }

        return p.CommonCause + rate / all.Take((int)p.Threshold).Sum();
    }

    /// <summary>Returns the stationary distribution of the number of compromised keys in one organisation.</summary>
    private static double[] CompromisedKeyDistribution(int held, double renewal, KeyParameters p)
    {
        var share = new double[held + 1];
        share[0] = renewal / (p.KeyCompromise + renewal);
        for (var j = 1; j <= held; j++)
        {
            var gain = Enumerable.Range(0, j).Sum(i => share[i] * TransitionProbability(held, i, j, p.Correlation));
            share[j] = p.KeyCompromise * gain / (renewal + (j < held ? p.KeyCompromise : 0));
        }

        return share;
    }

    /// <summary>Returns the probability that a breach raises an organisation's compromised keys from i to j.</summary>
    private static double TransitionProbability(int held, int i, int j, double correlation)
    {
        var others = held - i - 1;
        var more = j - i - 1;
        return BinomialTail.AtLeast(others, more, correlation)
            - (more < others ? BinomialTail.AtLeast(others, more + 1, correlation) : 0);
    }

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
