namespace ScenarioGrid.Analysis.Exposure;

/// <summary>The concentration of the debt in the largest accounts.</summary>
/// <param name="LargestShare">The share of the debt that the largest borrower owes.</param>
/// <param name="Top10Share">The share that the 10 largest owe.</param>
/// <param name="Top100Share">The share that the 100 largest owe.</param>
/// <param name="HerfindahlIndex">The sum of the squared shares (Herfindahl-Hirschman index), from 0 to 1.</param>
public sealed record Concentration(double LargestShare, double Top10Share, double Top100Share, double HerfindahlIndex)
{
    /// <summary>The number of equal borrowers that would have the same <see cref="HerfindahlIndex"/>.</summary>
    public double EffectiveBorrowers => 1 / HerfindahlIndex;

    /// <summary>Computes the concentration of debts in descending order, whose sum is above 0.</summary>
    internal static Concentration Compute(double[] debts)
    {
        var total = debts.Sum();
        double GetShare(int count) => debts.Take(count).Sum() / total;
        return new Concentration(
            GetShare(1), GetShare(10), GetShare(100), debts.Sum(debt => debt / total * (debt / total)));
    }
}
