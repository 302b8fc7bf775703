using ScenarioGrid.Kernel.Positions;

namespace ScenarioGrid.Analysis.Exposure;

/// <summary>The borrowers whose health factors lie in one range.</summary>
/// <param name="From">The lowest health factor, which is included.</param>
/// <param name="To">The upper bound, which is excluded. It is infinite in the last band.</param>
/// <param name="Accounts">The number of accounts.</param>
/// <param name="Debt">Their debt in dollars.</param>
public readonly record struct HealthBand(double From, double To, int Accounts, double Debt)
{
    private static readonly double[] LowerBounds = [0, 1, 1.05, 1.1, 1.25, 1.5, 2, 3];

    /// <summary>Sorts the accounts that have debt into bands.</summary>
    internal static HealthBand[] Compute(IEnumerable<AccountValue> accounts)
    {
        var upperBounds = LowerBounds.Skip(1).Append(double.PositiveInfinity);
        HealthBand[] bands = [.. LowerBounds.Zip(upperBounds, (from, to) => new HealthBand(from, to, 0, 0))];
        foreach (var account in accounts.Where(account => account.Debt > 0))
        {
            var index = bands.Length - 1;
            while (account.LiquidationLimit < LowerBounds[index] * account.Debt)
            {
                index--;
            }

            var band = bands[index];
            bands[index] = band with { Accounts = band.Accounts + 1, Debt = band.Debt + account.Debt };
        }

        return bands;
    }
}
