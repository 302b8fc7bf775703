namespace ScenarioGrid.Models.Formulas.Probability;

/// <summary>Delegates of unequal weight, each of whom votes in time or not, whatever the others do.</summary>
/// <remarks>
/// <code>
/// P(sum = s) of the first j = (1 - chance) P(sum = s) + chance P(sum = s - weight j) of those before
/// </code>
/// <para>Weights are whole thousandths of all votes. Source: own derivation.</para>
/// </remarks>
public sealed class Delegates
{
    /// <summary>All votes.</summary>
    public const int All = 1000;

    private readonly double[] _odds = new double[All + 1];

    /// <param name="shares">Share of the votes that each has; together 1.</param>
    /// <param name="chance">Chance that one votes in time.</param>
    public Delegates(ReadOnlySpan<double> shares, double chance)
    {
        Weights = new int[shares.Length];
        var (sum, before) = (0.0, 0);
        _odds[0] = 1;
        for (var j = 0; j < shares.Length; j++)
        {
            sum += shares[j];
            var upTo = j == shares.Length - 1 ? All : (int)(sum * All + 0.5);
            var weight = Weights[j] = upTo - before;
            for (var votes = before = upTo; votes >= 0; votes--)
            {
                _odds[votes] = (1 - chance) * _odds[votes] + (votes < weight ? 0 : chance * _odds[votes - weight]);
            }
        }
    }

    /// <summary>Votes of each.</summary>
    public int[] Weights { get; }

    /// <summary>Odds that those who vote in time have at least a share of all votes.</summary>
    public double AtLeast(double share)
    {
        var odds = 0.0;
        for (var votes = All; votes >= 0 && votes >= share * All - 1e-6; votes--)
        {
            odds += _odds[votes];
        }

        return Math.Min(odds, 1);
    }

    /// <summary>Share that their votes stay within with given odds.</summary>
    public double Quantile(double odds)
    {
        var (votes, sum) = (0, _odds[0]);
        while (votes < All && sum < odds)
        {
            sum += _odds[++votes];
        }

        return (double)votes / All;
    }
}
