namespace ScenarioGrid.Models.Parts.Custody;

/// <summary>How often thieves come to hold enough keys: what no thousand paths show.</summary>
public static class KeyOdds
{
    /// <summary>Keys that nobody renews by plan are renewed with the system that they guard, after ten years.</summary>
    private const double LeastRotation = 0.1;

    /// <summary>Times a year that enough keys get into wrong hands, in the long run.</summary>
    /// <remarks>
    /// <code>
    /// share(0)  = renewal / (breach + renewal)                   of an organisation with h keys, j of them lost
    /// share(j)  = breach sum over i below j of share(i) take(i, j) / (renewal + breach [j below h])
    /// take(i,j) = C(h-i-1, j-i-1) c^(j-i-1) (1-c)^(h-j)          keys of an organisation fall together with odds c
    /// crossings = breach sum over organisations, i, j and keys s lost elsewhere of
    ///             P(s) share(i) take(i, j), where s + i is below the threshold and s + j is not
    /// rate      = common + crossings / P(all keys lost are fewer than the threshold)
    /// </code>
    /// <para>The division is for the time in which thieves hold enough keys: it ends soon, with new keys for all. Where
    /// thefts are frequent, the rate from sound keys on is lower.</para>
    /// <para>Source: own derivation, from the balance of a birth and death process.</para>
    /// </remarks>
    public static double TheftsPerYear(KeyParameters p)
    {
        var renewal = Math.Max(p.KeyRotation, LeastRotation);
        var held = Enumerable.Range(0, p.Organisations).Select(o => (int)p.HeldBy(o)).Where(h => h > 0).ToArray();
        var lost = held.Distinct().ToDictionary(h => h, h => Lost(h, renewal, p));
        var (rate, all) = (0.0, held.Aggregate(new[] { 1.0 }, (sum, h) => Together(sum, lost[h])));
        foreach (var (keys, count) in held.CountBy(h => h))
        {
            var others = held.ToList();
            others.Remove(keys);
            var elsewhere = others.Aggregate(new[] { 1.0 }, (sum, h) => Together(sum, lost[h]));
            rate += count * p.KeyCompromise * Crossings(elsewhere, lost[keys], p);
        }

        return p.CommonCause + rate / all.Take((int)p.Threshold).Sum();
    }

    /// <summary>Odds that so many keys of an organisation are in wrong hands.</summary>
    private static double[] Lost(int held, double renewal, KeyParameters p)
    {
        var share = new double[held + 1];
        share[0] = renewal / (p.KeyCompromise + renewal);
        for (var j = 1; j <= held; j++)
        {
            var gain = Enumerable.Range(0, j).Sum(i => share[i] * Take(held, i, j, p.Correlation));
            share[j] = p.KeyCompromise * gain / (renewal + (j < held ? p.KeyCompromise : 0));
        }

        return share;
    }

    /// <summary>Odds that a breach takes the lost keys of an organisation from i to j.</summary>
    private static double Take(int held, int i, int j, double correlation)
    {
        var (others, more) = (held - i - 1, j - i - 1);
        return BinomialTail.AtLeast(others, more, correlation)
            - (more < others ? BinomialTail.AtLeast(others, more + 1, correlation) : 0);
    }

    private static double Crossings(double[] elsewhere, double[] own, KeyParameters p)
    {
        var (held, crossings) = (own.Length - 1, 0.0);
        for (var s = 0; s < Math.Min(elsewhere.Length, p.Threshold); s++)
        {
            for (var i = 0; i < held && s + i < p.Threshold; i++)
            {
                for (var j = Math.Max((int)p.Threshold - s, i + 1); j <= held; j++)
                {
                    crossings += elsewhere[s] * own[i] * Take(held, i, j, p.Correlation);
                }
            }
        }

        return crossings;
    }

    /// <summary>Distribution of a sum.</summary>
    private static double[] Together(double[] a, double[] b)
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
