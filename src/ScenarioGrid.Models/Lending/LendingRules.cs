using System.Runtime.Serialization;

namespace ScenarioGrid.Models.Lending;

/// <summary>The protocol and version whose contracts a pooled lender follows.</summary>
public enum LendingRules
{
    /// <summary>
    /// Aave 3.0. A call repays up to half of one debt, and bad debt stays on the books and accrues interest.
    /// </summary>
    [EnumMember(Value = "aave-3.0")] Aave30,

    /// <summary>
    /// Aave 3.6. A call repays up to half of all debt, small positions are closed whole, and bad debt becomes a
    /// deficit.
    /// </summary>
    [EnumMember(Value = "aave-3.6")] Aave36,

    /// <summary>
    /// Morpho Blue. The threshold sets the bonus and the borrow limit, a call can repay the whole debt, and depositors
    /// bear bad debt at once.
    /// </summary>
    MorphoBlue,

    /// <summary>
    /// Compound v2. One collateral factor limits loans and triggers liquidation, the close factor applies at every
    /// health factor, and bad debt stays on the books. These rules have not been compared with the contracts' bytecode.
    /// </summary>
    [EnumMember(Value = "compound-v2")] CompoundV2,
}

/// <summary>The way in which keepers use the close factor.</summary>
public enum KeeperStrategy
{
    /// <summary>Every call repays as much as the close factor allows.</summary>
    LargestCall,

    /// <summary>
    /// A call that would make the account healthy stops just below a health factor of 1, so that a second call in the
    /// same block can apply the close factor again.
    /// </summary>
    TwoStep,
}

/// <summary>The assets that keepers take from an account with several collaterals or debts.</summary>
internal enum PairChoice
{
    /// <summary>Each call takes the collateral and repays the debt that give the highest profit.</summary>
    MostProfitable,

    /// <summary>Each call takes the same share of every collateral and repays the same share of every debt.</summary>
    ProRata,
}
