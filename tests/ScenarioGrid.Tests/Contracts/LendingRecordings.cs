using Amounts = System.Collections.Generic.Dictionary<string, double>;

namespace ScenarioGrid.Tests.Contracts;

// Amounts in inputs are whole tokens by symbol. Prices and the amounts in answers are in USD.

/// <summary>The settings that all reserves of a recorded market share.</summary>
internal sealed record MarketSettings(
    double ProtocolFee, double ReserveFactor, double OptimalUtilisation, double BaseRate, double Slope1, double Slope2);

internal sealed record RecordedReserve(string Symbol, double Price, double LoanToValue, double Threshold, double Bonus);

internal sealed record RecordedEMode(int Id, double Threshold, double Bonus, string[] Assets);

internal sealed record RecordedAccount(int EMode, Amounts Collateral, Amounts Debt);

internal record RecordedMarket(MarketSettings Settings, RecordedReserve[] Reserves, RecordedEMode[] EModes);

internal sealed record AaveRecording(
    MarketSettings Settings, RecordedReserve[] Reserves, RecordedEMode[] EModes, AaveLiquidation[] Liquidations,
    AaveRates[] Rates, AaveLoss[] Losses, AaveInterruption[] Interruptions)
    : RecordedMarket(Settings, Reserves, EModes);

/// <summary>An account that a keeper liquidates after prices have changed, until it is healthy.</summary>
internal sealed record AaveLiquidation(
    string Group, RecordedAccount Account, Amounts Prices, AaveLiquidation.Result Answer, Amounts? Cash = null,
    string? Strategy = null)
{
    /// <summary>The bad debt is the debt that was written off, plus any debt in excess of the collateral.</summary>
    internal sealed record Result(
        double Health, int Calls, double Repaid, double Received, double Fee, double WrittenOff, double BadDebt);
}

/// <summary>The rates of USDC, and the relative growth of its debt after each number of seconds.</summary>
internal sealed record AaveRates(double Deposits, RecordedAccount Account, double[] Seconds, AaveRates.Result Answer)
{
    internal sealed record Result(double BorrowRate, double SupplyRate, double[] Growth);
}

/// <summary>The rates after an insolvent account has been liquidated, and its bad debt then and later.</summary>
internal sealed record AaveLoss(
    double Deposits, RecordedAccount Account, RecordedAccount SafeAccount, Amounts Prices, double Seconds,
    AaveLoss.Result Answer)
{
    internal sealed record Result(double BadDebt, double BorrowRate, double SupplyRate, double LaterBadDebt);
}

/// <summary>A silent feed, a chain outage or a pause, and the seconds since then.</summary>
internal sealed record AaveInterruption(
    string Event, double Elapsed, double SentinelGrace, double PauseGrace, RecordedAccount Account, Amounts Prices,
    Availability Answer);

internal sealed record Availability(bool CanBorrow, bool CanLiquidate);

internal sealed record MorphoRecording(
    double InitialPrice, MorphoLiquidation[] Liquidations, MorphoRates[] Rates, MorphoSilentFeed[] SilentFeeds);

/// <summary>A market of WETH against USDC with one borrower.</summary>
internal record MorphoPosition(double Lltv, double Deposits, double Collateral, double Debt);

internal sealed record MorphoLiquidation(
    double Lltv, double Deposits, double Collateral, double Debt, double Price, MorphoLiquidation.Result Answer)
    : MorphoPosition(Lltv, Deposits, Collateral, Debt)
{
    internal sealed record Result(double Repaid, double Received, double BadDebt, double DepositLoss);
}

internal sealed record MorphoRates(
    double Lltv, double Deposits, double Collateral, double Debt, double BorrowRate, double[] Seconds,
    MorphoRates.Result Answer)
    : MorphoPosition(Lltv, Deposits, Collateral, Debt)
{
    internal sealed record Result(double[] Growth);
}

internal sealed record MorphoSilentFeed(
    double Lltv, double Deposits, double Collateral, double Debt, double Price, double Elapsed, Availability Answer)
    : MorphoPosition(Lltv, Deposits, Collateral, Debt);

/// <summary>A book, the prices at the end of each step, and what keepers did on the contracts.</summary>
internal sealed record CrisisRecording(
    MarketSettings Settings, RecordedReserve[] Reserves, RecordedEMode[] EModes, int StepSeconds, Amounts Deposits,
    RecordedAccount[] Accounts, Amounts[] Prices, CrisisRun[] Runs)
    : RecordedMarket(Settings, Reserves, EModes);

internal sealed record CrisisRun(string Rules, string Strategy, double FinalBadDebt, CrisisRun.Step[] Steps)
{
    /// <summary>The debt that was repaid or lost its last collateral, as in the measure liquidated.</summary>
    public double Liquidated => Steps.Sum(step => step.Repaid + step.WrittenOff);

    internal sealed record Step(int Calls, double Repaid, double WrittenOff);
}
