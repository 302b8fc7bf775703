using ScenarioGrid.Kernel.Positions;
using ScenarioGrid.Models.Lending;

namespace ScenarioGrid.Tests.Models.Lending;

/// <summary>A slow keeper that makes the most profitable call on each account until it is healthy.</summary>
/// <remarks>Calls follow Aave's LiquidationLogic.sol. All assets have the same fee and ample cash.</remarks>
internal sealed class ReferenceKeeper(PositionBook book, LendingRules rules)
{
    private readonly Holding[][] _accounts = [.. book.Accounts.Select(account => account.Holdings.ToArray())];

    private sealed record Call(int Collateral, int Debt, double Repaid, double Seized);

    public double Repaid { get; private set; }

    public double BadDebt { get; private set; }

    public void Liquidate(double[] prices)
    {
        foreach (var holdings in _accounts)
        {
            while (FindBestCall(holdings, prices) is { } call)
            {
                Make(call, holdings, prices);
            }
        }
    }

    private Call? FindBestCall(Holding[] holdings, double[] prices)
    {
        var account = book.Evaluate(new BookAccount("", holdings), prices);
        if (!account.IsLiquidatable || account.Debt <= 1)
        {
            return null;
        }

        var indexes = Enumerable.Range(0, holdings.Length).ToList();
        var calls = from collateral in indexes.Where(index => holdings[index].Supplied > 0)
                    from debt in indexes.Where(index => holdings[index].Borrowed > 0)
                    select GetLargestCall(holdings, collateral, debt, prices);
        return calls.MaxBy(call => call.Seized - call.Repaid);
    }

    private Call GetLargestCall(Holding[] holdings, int collateral, int debt, double[] prices)
    {
        var totalDebt = holdings.Sum(h => h.Borrowed * prices[h.Asset]);
        var health = holdings.Sum(h => h.Supplied * prices[h.Asset] * book.GetThreshold(h)) / totalDebt;
        var value = holdings[collateral].Supplied * prices[holdings[collateral].Asset];
        var owed = holdings[debt].Borrowed * prices[holdings[debt].Asset];
        var bonusFactor = 1 + book.GetBonus(holdings[collateral]);
        var repaid = owed;
        if (health > 0.95 && rules == LendingRules.Aave30)
        {
            repaid = owed / 2;
        }
        else if (health > 0.95 && owed >= 2000 && value >= 2000)
        {
            repaid = Math.Min(owed, totalDebt / 2);
        }

        if (repaid * bonusFactor >= value)
        {
            return new Call(collateral, debt, value / bonusFactor, value);
        }

        if (rules == LendingRules.Aave36 && repaid < owed)
        {
            repaid = Math.Min(repaid, Math.Min(owed - 1000, (value - 1000) / bonusFactor));
        }

        return new Call(collateral, debt, repaid, repaid * bonusFactor);
    }

    private void Make(Call call, Holding[] holdings, double[] prices)
    {
        var pledge = holdings[call.Collateral];
        var pledgeLeft = 1 - call.Seized / (pledge.Supplied * prices[pledge.Asset]);
        holdings[call.Collateral] = pledge with { Supplied = pledge.Supplied * pledgeLeft };
        var loan = holdings[call.Debt];
        var loanLeft = 1 - call.Repaid / (loan.Borrowed * prices[loan.Asset]);
        holdings[call.Debt] = loan with { Borrowed = loan.Borrowed * loanLeft };
        Repaid += call.Repaid;
        if (holdings.All(holding => holding.Supplied == 0))
        {
            BadDebt += holdings.Sum(holding => holding.Borrowed * prices[holding.Asset]);
            Array.Fill(holdings, pledge with { Supplied = 0, Borrowed = 0 });
        }
    }
}
