using ScenarioGrid.Kernel.Positions;

namespace ScenarioGrid.Engine.Inputs.Positions;

/// <summary>A group of borrowers who are too healthy to be real, because their loans or collateral are misscaled.
/// </summary>
/// <remarks>The group is the whole book, or the accounts whose largest loan or deposit is in one asset. The latter is
/// needed because loans that are read a thousand times too small have no weight in the whole book. All limits are
/// assumed.</remarks>
internal sealed class IdleCollateral
{
    /// <summary>The number of idle accounts from which one asset is judged on its own.</summary>
    private const int MinAccounts = 5;

    /// <summary>The share of all borrowers' collateral below which the idle accounts of an asset are dust.</summary>
    private const double MinCollateralShare = 0.05;

    /// <summary>The share of a group's debt that idle accounts may owe.</summary>
    private const double MaxIdleShare = 0.9;

    private double _debt;
    private int _idleCount;
    private double _largestDebt;

    /// <summary>The asset that the accounts have in common, or null for the whole book.</summary>
    public string? Asset { get; private init; }

    /// <summary>The debt of the idle accounts in dollars.</summary>
    public double Debt { get; private set; }

    /// <summary>The collateral of the idle accounts in dollars.</summary>
    public double Collateral { get; private set; }

    /// <summary>The idle account with the largest debt.</summary>
    public BookAccount? Largest { get; private set; }

    private bool IsIdle => Debt > MaxIdleShare * _debt;

    /// <summary>Returns an implausible group, or null.</summary>
    /// <param name="book">The book.</param>
    /// <param name="maxCover">The ratio of collateral to debt above which an account is idle.</param>
    public static IdleCollateral? Find(PositionBook book, double maxCover)
    {
        var prices = book.GetPrices();
        var whole = new IdleCollateral();
        var byLoan = book.Assets.Select(asset => new IdleCollateral { Asset = asset.Name }).ToArray();
        var byDeposit = book.Assets.Select(asset => new IdleCollateral { Asset = asset.Name }).ToArray();
        var collateral = 0.0;
        foreach (var account in book.Accounts)
        {
            if (book.Evaluate(account, prices) is { Debt: > 0 } value)
            {
                var loan = account.Holdings.MaxBy(holding => holding.Borrowed * prices[holding.Asset]);
                var deposit = account.Holdings.MaxBy(holding => holding.Supplied * prices[holding.Asset]);
                whole.Add(account, value, maxCover);
                byLoan[loan.Asset].Add(account, value, maxCover);
                byDeposit[deposit.Asset].Add(account, value, maxCover);
                collateral += value.Pledged;
            }
        }

        return byLoan.Concat(byDeposit)
            .Where(group => group._idleCount >= MinAccounts && group.Collateral > MinCollateralShare * collateral)
            .Prepend(whole)
            .FirstOrDefault(group => group.IsIdle);
    }

    private void Add(BookAccount account, AccountValue value, double maxCover)
    {
        _debt += value.Debt;
        if (value.Pledged <= maxCover * value.Debt)
        {
            return;
        }

        _idleCount++;
        Debt += value.Debt;
        Collateral += value.Pledged;
        if (value.Debt > _largestDebt)
        {
            _largestDebt = value.Debt;
            Largest = account;
        }
    }
}
