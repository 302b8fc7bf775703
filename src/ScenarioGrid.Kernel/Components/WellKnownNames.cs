namespace ScenarioGrid.Kernel.Components;

/// <summary>Names that the engine, the analysis and the reports look up in any component.</summary>
/// <remarks>
/// A component takes part in a check, such as the warning about a blocked attack, by using the corresponding name. A
/// lookup of a missing name finds nothing and raises no error, so a test checks each name against the built-in catalog.
/// </remarks>
public static class WellKnownNames
{
    /// <summary>The key that sets the onset of an attack. The onset is a tactic of every attack.</summary>
    public const string Onset = "at";

    /// <summary>Names of kinds.</summary>
    public static class Kinds
    {
        /// <summary>The kind whose formulas are in the campaign file.</summary>
        public const string Rule = "rule";

        /// <summary>The shock that halts a chain.</summary>
        public const string ChainHalt = "chain-halt";

        /// <summary>The shock that withdraws liquidity from a venue.</summary>
        public const string LiquidityFlight = "liquidity-flight";

        /// <summary>The monitor of service levels.</summary>
        public const string ServiceLevel = "service-level";
    }

    /// <summary>Names of ports.</summary>
    public static class Ports
    {
        /// <summary>Bad debt that attacks cause at a lender.</summary>
        public const string AttackBadDebt = "attackBadDebt";

        /// <summary>Collateral that attackers pledge to a lender.</summary>
        public const string AttackCollateral = "attackCollateral";

        /// <summary>Bad debt at the end of a run.</summary>
        public const string BadDebt = "badDebt";

        /// <summary>The largest bad debt of a lender at any time.</summary>
        public const string PeakBadDebt = "peakBadDebt";

        /// <summary>Indicator that an attack was attempted.</summary>
        public const string Attempted = "attempted";

        /// <summary>Reason why an attack was not attempted.</summary>
        public const string BlockedBy = "blockedBy";

        /// <summary>Buy orders that a venue receives.</summary>
        public const string Buy = "buy";

        /// <summary>Claims of buyers on the depth of a venue.</summary>
        public const string BuyClaim = "buyClaim";

        /// <summary>Largest amount of money that an attacker has committed at one time.</summary>
        public const string Capital = "capital";

        /// <summary>The record of <see cref="FreeCredit"/>, which every lender and exchange needs.</summary>
        public const string CreditRecord = "creditRecord";

        /// <summary>Time with degraded service.</summary>
        public const string DegradedTime = "degradedTime";

        /// <summary>Expected cost of an attack.</summary>
        public const string ExpectedCost = "expectedCost";

        /// <summary>Claims of lenders on the block space of a chain.</summary>
        public const string GasClaim = "gasClaim";

        /// <summary>Switch with which a shock stops an instance.</summary>
        public const string Halted = "halted";

        /// <summary>Indicator that an instance is operating.</summary>
        public const string IsUp = "isUp";

        /// <summary>Service level of the whole system.</summary>
        public const string Level = "level";

        /// <summary>Multiplier that shocks apply to a venue's liquidity.</summary>
        public const string LiquidityMultiple = "liquidityMultiple";

        /// <summary>Part of a tick's change of a market's log price that happened in a single instant.</summary>
        public const string LogJump = "logJump";

        /// <summary>Shift that shocks apply to a market's log price.</summary>
        public const string LogShift = "logShift";

        /// <summary>Highest price of a market so far, from which its drawdown is measured.</summary>
        public const string Peak = "peak";

        /// <summary>Service level of each monitored instance.</summary>
        public const string PartLevel = "partLevel";

        /// <summary>Price of a pegged token divided by its par value.</summary>
        public const string PegRatio = "pegRatio";

        /// <summary>Sales that lower a venue's price by 2 % at the start.</summary>
        public const string InitialDepthAt2Percent = "initialDepthAt2Percent";

        /// <summary>Net orders at a venue, as a multiple of its initial depth at 2 %.</summary>
        public const string FlowToDepth = "flowToDepth";

        /// <summary>Gain of an attack if it succeeds.</summary>
        public const string PotentialGain = "potentialGain";

        /// <summary>Price of a market, venue or oracle.</summary>
        public const string Price = "price";

        /// <summary>Time for which a chain or bridge does not work.</summary>
        public const string Downtime = "downtime";

        /// <summary>Profit of an attack.</summary>
        public const string Profit = "profit";

        /// <summary>Time until service is restored.</summary>
        public const string RecoveryTime = "recoveryTime";

        /// <summary>Sell orders that a venue receives.</summary>
        public const string Sell = "sell";

        /// <summary>Claims of sellers on the depth of a venue.</summary>
        public const string SellClaim = "sellClaim";

        /// <summary>Number of staged attacks that borrow from a lender whenever that pays.</summary>
        public const string StagedBorrowers = "stagedBorrowers";

        /// <summary>Indicator that a pause lasts beyond the horizon.</summary>
        public const string StillPaused = "stillPaused";

        /// <summary>Indicator that an attack succeeded.</summary>
        public const string Success = "success";

        /// <summary>Loss that an attack causes to its victims.</summary>
        public const string VictimLoss = "victimLoss";

        /// <summary>Share of a lender's deposits that is lent.</summary>
        public const string Utilisation = "utilisation";

        /// <summary>Withdrawals that wait for a lender's cash.</summary>
        public const string WithdrawalQueue = "withdrawalQueue";

        /// <summary>Value that a venue has traded.</summary>
        public const string Volume = "volume";
    }

    /// <summary>Names of parameters.</summary>
    public static class Parameters
    {
        /// <summary>Budget of an attack.</summary>
        public const string Budget = "budget";

        /// <summary>Service level that counts as full service.</summary>
        public const string FullService = "fullService";

        /// <summary>Time for which an attack holds a manipulated price.</summary>
        public const string HoldTime = "holdTime";

        /// <summary>Largest loss that an attacker accepts.</summary>
        public const string MaxLoss = "maxLoss";

        /// <summary>Whether an attacker acts only if the expected loss is acceptable.</summary>
        public const string Rational = "rational";

        /// <summary>True if borrowers keep their health factors under every liquidation threshold.</summary>
        public const string BorrowersAdapt = "borrowersAdapt";

        /// <summary>True if traders meet every initial margin from the start.</summary>
        public const string TradersAdapt = "tradersAdapt";

        /// <summary>Relative price change of a shock.</summary>
        public const string Size = "size";

        /// <summary>Liquidity class of a market.</summary>
        public const string AssetClass = "assetClass";

        /// <summary>Initial price of a market.</summary>
        public const string Spot = "spot";
    }

    /// <summary>Names of slots.</summary>
    public static class Slots
    {
        /// <summary>The chain on which an instance runs.</summary>
        public const string Chain = "chain";

        /// <summary>The oracle of the token that an exchange takes as margin.</summary>
        public const string CollateralOracle = "collateralOracle";

        /// <summary>The venue or router at which an exchange sells that token.</summary>
        public const string CollateralRouter = "collateralRouter";

        /// <summary>The oracle of a lender's collateral or of an exchange's contracts.</summary>
        public const string Oracle = "oracle";

        /// <summary>The market of the token that a component trades or observes.</summary>
        public const string Market = "market";

        /// <summary>The venue or router at which a lender with one collateral sells it.</summary>
        public const string Router = "router";

        /// <summary>The target of an attack.</summary>
        public const string Target = "target";

        /// <summary>The asset to which a token is pegged.</summary>
        public const string Underlying = "underlying";

        /// <summary>The venue that an instance reads or trades on.</summary>
        public const string Venue = "venue";

        /// <summary>The venues among which an instance chooses.</summary>
        public const string Venues = "venues";

        /// <summary>The slots that lead from an oracle or a venue to its market, in the order of precedence.</summary>
        public static IReadOnlyList<string> PriceSources { get; } = [Market, Venue, Venues, "sources"];
    }
}
