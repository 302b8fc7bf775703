using ScenarioGrid.Kernel.Options;
using ScenarioGrid.Models.Formulas.Options;
using ScenarioGrid.Models.Parts.Options;

namespace ScenarioGrid.Models.Margin.Parts;

/// <summary>The equity in dollars that an account needs.</summary>
/// <param name="Initial">The equity that it needs to open positions.</param>
/// <param name="Maintenance">The equity below which it is liquidatable.</param>
public readonly record struct MarginRequirement(double Initial, double Maintenance);

/// <summary>The margins of a file's accounts at the file's own prices.</summary>
/// <remarks>Dated futures and borrowed coins count as perpetuals.</remarks>
public static class AccountMargins
{
    /// <summary>Share of the stated maintenance margin by which the computed one may differ (assumed).</summary>
    private const double Tolerance = 0.05;

    /// <summary>Computes the margins of each account under an exchange's terms.</summary>
    public static MarginRequirement[] Compute(OptionDesk desk, OptionMarginParameters terms)
    {
        ArgumentNullException.ThrowIfNull(desk);
        var chain = ListedChain.Get(desk);
        DeriveExpiry[] expiries =
            [.. chain.Expiries.Select(e => new DeriveExpiry(e.First, e.Count, e.Years, e.Forward))];
        DeriveOption[] options = [.. chain.Expiries.SelectMany(expiry => ListOptions(chain, expiry))];
        var market = new DeriveMarket(chain.Spot, expiries, options);
        var engine = new MarginEngine(terms);
        engine.Price(market);

        var margins = new MarginRequirement[desk.Accounts.Count];
        Span<Vec> initial = [0];
        Span<Vec> maintenance = [0];
        foreach (var (index, account) in desk.Accounts.Index())
        {
            var held = account.Holdings;
            Vec[] coins = [Math.Max(held.Coins, 0)];
            var positions =
                new MarginPositions(chain.GetHoldings(held), held.Perpetuals, coins, account.HasPortfolioMargin);
            engine.Compute(market, positions, initial, maintenance);
            margins[index] = new MarginRequirement(initial[0][0], maintenance[0][0]);
        }

        return margins;
    }

    /// <summary>Describes how computed maintenance margins contradict the stated ones, or returns null.</summary>
    /// <param name="accounts">The stated margin of each account, or null, and the computed one.</param>
    public static string? FindMismatch(IEnumerable<(double? Stated, double Computed)> accounts)
    {
        var known = accounts.Where(account => account.Stated is not null)
            .Select(account => (Stated: account.Stated.GetValueOrDefault(), account.Computed)).ToList();
        var stated = known.Sum(account => account.Stated);
        var computed = known.Sum(account => account.Computed);
        var differences = known.Sum(account => Math.Abs(account.Computed - account.Stated));
        return differences <= Tolerance * stated ? null : FormattableString.Invariant(
            $"the column maintenanceMargin adds up to {stated:N0} USD, but today's terms give {computed:N0} USD, and ")
            + FormattableString.Invariant($"the accounts differ by {differences:N0} USD in all; correct the terms or ")
            + "the column marginMode, and check that the column is the required equity and not the excess over it";
    }

    private static IEnumerable<DeriveOption> ListOptions(ListedChain chain, ListedExpiry expiry)
    {
        foreach (var option in chain.Contracts.Skip(expiry.First).Take(expiry.Count))
        {
            var logMoneyness = LaneMath.Log(expiry.Forward / option.Strike);
            var stdDev = option.Volatility * Math.Sqrt(option.Years);
            var mark = Black76.Price(expiry.Forward, option.Strike, logMoneyness, stdDev, option.CallPutSign, out _);
            yield return new DeriveOption(option.Strike, logMoneyness, stdDev, option.CallPutSign, mark);
        }
    }
}
