using ScenarioGrid.Models.Lending.Parts;
using ScenarioGrid.Models.Parts.Custody;
using ScenarioGrid.Testing.Convergence;

namespace ScenarioGrid.Models.Tests.Convergence;

/// <summary>Setups that replace the defaults of a kind, so that its mechanisms act. A kind can have several.</summary>
internal static class ConvergenceSetups
{
    private const string LongestTick = nameof(ConvergenceSetup.LongestTick);

    private static readonly (string, double) BothLimiters = ("limit", (int)Limiter.Both);

    private static readonly (string, double) TopUps = ("policy", (int)BorrowerPolicy.TopUp);

    private static readonly ILookup<string, ConvergenceSetup> Setups = new[]
    {
        // The request-by-request simulation is too slow for these horizons. Its own tests compare it with this one.
        // The mean-field model divides long ticks into short steps, so hours would cost more than all other kinds.
        Setup("service-pool", ("resolution", 1), (LongestTick, 60)),

        // Under the rules of Compound v2, an account needs many calls.
        Setup("cdp-lending", TopUps, ("initialInsuranceFund", 1e6)),
        Setup("cdp-lending", TopUps, ("initialInsuranceFund", 1e6), ("rules", 3)),

        // The scripted market is a pegged token, whose default price of 1 USD would contradict the venue's.
        Setup("stolen-funds-sale", ("market.price", 2000), ("market.parPrice", 2000), ("market.fairPrice", 2000)),

        // The fall of the price must reduce the depth by more than one step.
        Setup("risk-steward", ("maxStep", 0.1)),

        // A governor only acts if the outflow can exceed its limit, and signers only matter if they can lack a quorum.
        // With both at once, ticks of 8 h understate the queue by a tenth and overstate thefts.
        Setup("multisig-bridge", BothLimiters),
        Setup("multisig-bridge", BothLimiters, ("dailyLimit", 3e6), ("availability", 0.75), (LongestTick, 3600)),

        // Safeguards are off by default.
        Setup("optimistic-bridge", BothLimiters),
        Setup("light-client-bridge", BothLimiters),
        Setup("council-treasury", BothLimiters),
        Setup("compound-lending", TopUps, ("initialInsuranceFund", 1e6)),
        Setup("maker-lending", TopUps, ("initialInsuranceFund", 5e5), ("mintCapacity", 3e8)),
        Setup("liquity-lending", TopUps, ("poolRefill", 12)),
        Setup("treasury", ("ether", 39e6), ("ownTokens", 250e6)),
        Setup("risk-parity-portfolio", ("targetVolatility", 0.3)),
        Setup("perpetual-margin", ("initialInsuranceFund", 5e6), ("responsiveShare", 0.3)),
        Setup("perpetual-margin", ("initialInsuranceFund", 5e6), ("collateralShare", 0.5)),
        Setup("portfolio-margin", ("initialInsuranceFund", 5e6)),
        Setup("pool-perpetuals", ("openInterestCap", 3e7)),
        Setup("insurance-fund", ("capital", 2e7)),
        Setup("exchange-rate-oracle", ("maxRateGrowth", 0.0968)),
        Setup("security-council", ("upgradeDelay", 259_200), ("missProbability", 0.01)),
        Setup("optimistic-rollup", ("airgap", 302_400)),
        Setup("validity-rollup", ("executionDelay", 75_600)),
        Setup("token-governance", ("votingDelay", 157_680), ("timelock", 172_800), ("guardians", 8)),

        // With a delay of a few slots, several apps move within one tick.
        Setup("sharded-chain"),
        Setup("sharded-chain", ("assignment", 1), ("migrationDelay", 24), ("threshold", 1.2), ("release", 1.1)),

        // The defaults leave slow recovery, outflow limits and the circuit breaker unused.
        Setup("constant-product-venue"),
        Setup("constant-product-venue", ("refillTime", 300), ("outflowLimitPerBlock", 0.01)),
        Setup("constant-product-venue", ("breakerThreshold", 0.05), ("arbitrage", 1)),

        // The security module, slow nodes and a pool that is rarely touched delay the price by more than a block.
        Setup("push-feed"),
        Setup("push-feed", ("nodes", 3), ("nodeDelay", 120), ("osmDelay", 600)),
        Setup("twap-oracle"),
        Setup("twap-oracle", ("truncation", 20), ("touchInterval", 30), ("breakLimit", 0.5)),

        // By default, the defenders run out of bonds, so that no block is censored.
        Setup("challenge-censorship"),
        Setup("challenge-censorship", ("resourceRatio", Quantity.None)),

        // These attacks are attempted only if they are profitable.
        Setup("validator-bribery", ("target.cost", 1e8), ("target.atStake", 1e9), ("target.staked", 2000)),

        Setup("double-spend",
            ("target.doubleSpendProbability", 0.2), ("target/chain.attackerBlockShare", 0.3), ("target.prize", 1e7)),

        Setup("vote-buying", ("governance.votesNeeded", 2000), ("governance.passProbability", 0.9)),
    }.ToLookup(entry => entry.Kind, entry => entry.Setup, StringComparer.Ordinal);

    public static IEnumerable<string> Kinds => Setups.Select(group => group.Key);

    public static IEnumerable<ConvergenceSetup> Get(string kind) => Setups[kind].DefaultIfEmpty(new ConvergenceSetup());

    /// <summary>Creates a setup. A name with a dot is the route of an input, and any other is a parameter.</summary>
    private static (string Kind, ConvergenceSetup Setup) Setup(string kind, params (string Name, double Value)[] values)
    {
        var byIsInput = values.Where(value => value.Name != LongestTick).ToLookup(value => value.Name.Contains('.'));
        return (kind, new ConvergenceSetup
        {
            Parameters = byIsInput[false].ToDictionary(),
            Inputs = byIsInput[true].ToDictionary(),
            LongestTick = values.ToDictionary().GetValueOrDefault(LongestTick, double.MaxValue),
        });
    }
}
