namespace ScenarioGrid.Models.Tests.Lending;

/// <summary>A slow, account-by-account implementation of the four lenders' liquidation rules.</summary>
/// <remarks>Borrowers are passive, and keepers liquidate everything at once. Liquity stays in normal mode.</remarks>
internal sealed class ReferenceLender(string kind, (double Collateral, double Debt)[] accounts, double stabilityPool)
{
    private double _pool = stabilityPool;

    public (double Collateral, double Debt)[] Accounts { get; } = [.. accounts];

    /// <summary>Liquidates each unhealthy account once, and returns the debt closed and the transactions.</summary>
    public (double Debt, int Transactions) Liquidate(double price)
    {
        int[] unhealthy =
        [
            .. Enumerable.Range(0, Accounts.Length)
                .Where(a => Accounts[a].Collateral * price * PairBooks.Threshold < Accounts[a].Debt)
                .OrderBy(a => Accounts[a].Collateral / Accounts[a].Debt),
        ];
        var closed = kind switch
        {
            "cdp-lending" => unhealthy.Sum(account => RepayForBonus(account, price)),
            "liquity-lending" => OffsetAndRedistribute(unhealthy),
            _ => unhealthy.Sum(Close),
        };
        return (closed, unhealthy.Length);
    }

    private double Close(int account)
    {
        var debt = Accounts[account].Debt;
        Accounts[account] = (0, 0);
        return debt;
    }

    private double RepayForBonus(int account, double price)
    {
        var (collateral, debt) = Accounts[account];
        var isSmall = Math.Min(collateral * price, debt) < 2000;
        var repaid = isSmall || collateral * price * PairBooks.Threshold <= 0.95 * debt ? debt : debt / 2;
        var seized = repaid * (1 + PairBooks.Bonus) / price;
        if (seized >= collateral)
        {
            return Close(account);
        }

        Accounts[account] = (collateral - seized, debt - repaid);
        return repaid;
    }

    private double OffsetAndRedistribute(int[] unhealthy)
    {
        var debtLeft = 0.0;
        var tokensLeft = 0.0;
        foreach (var (collateral, debt) in unhealthy.Select(account => Accounts[account]))
        {
            var burned = Math.Min(debt, _pool);
            _pool -= burned;
            debtLeft += debt - burned;
            tokensLeft += collateral * 0.995 * (1 - burned / debt);
        }

        var closed = unhealthy.Sum(Close);
        var total = Accounts.Sum(account => account.Collateral);
        for (var account = 0; account < Accounts.Length; account++)
        {
            var (collateral, debt) = Accounts[account];
            Accounts[account] = (collateral + tokensLeft * collateral / total, debt + debtLeft * collateral / total);
        }

        return closed;
    }
}
