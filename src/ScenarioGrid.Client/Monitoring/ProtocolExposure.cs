namespace ScenarioGrid.Client.Monitoring;

/// <summary>The debt at risk in a lender's book, if no borrower acts. Amounts are in dollars.</summary>
/// <param name="IsFullBook">True if the figures come from single accounts, and false if from merged rows.</param>
/// <param name="Health">The debt by health factor, in ascending order.</param>
/// <param name="PriceMoves">The debt at risk after moves of all volatile assets, and of each price factor.</param>
[GenerateSerializer]
[Alias("ScenarioGrid.ProtocolExposure")]
[Immutable]
public sealed record ProtocolExposure(
    [property: Id(0)] bool IsFullBook,
    [property: Id(1)] DebtByHealth[] Health,
    [property: Id(2)] DebtAfterMove[] PriceMoves);

/// <summary>The debt whose health factor lies in one range.</summary>
/// <param name="From">The lowest health factor, which is included.</param>
/// <param name="To">The upper bound, which is excluded, or null in the last range.</param>
/// <param name="Accounts">The number of accounts or rows.</param>
/// <param name="Debt">Their debt in dollars.</param>
[GenerateSerializer]
[Alias("ScenarioGrid.DebtByHealth")]
[Immutable]
public sealed record DebtByHealth(
    [property: Id(0)] double From,
    [property: Id(1)] double? To,
    [property: Id(2)] int Accounts,
    [property: Id(3)] double Debt);

/// <summary>The debt at risk after one move of prices.</summary>
/// <param name="Factor">The price factor that moves, or <c>all</c> for all volatile assets.</param>
/// <param name="Move">The relative move. A fall of 30 % is -0.3.</param>
/// <param name="LiquidatableDebt">The debt with a health factor below 1, in dollars.</param>
/// <param name="DebtAboveCollateral">The sum of each account's debt in excess of its collateral, in dollars.</param>
[GenerateSerializer]
[Alias("ScenarioGrid.DebtAfterMove")]
[Immutable]
public sealed record DebtAfterMove(
    [property: Id(0)] string Factor,
    [property: Id(1)] double Move,
    [property: Id(2)] double LiquidatableDebt,
    [property: Id(3)] double DebtAboveCollateral);
