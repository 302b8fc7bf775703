using System.Numerics;
using ScenarioGrid.Import.Chains;
using ScenarioGrid.Import.Results;
using ScenarioGrid.Import.Rpc;

namespace ScenarioGrid.Import.Governance;

/// <summary>Imports an OpenZeppelin Governor, a GovernorAlpha or a GovernorBravo as a <c>token-governance</c>.
/// </summary>
public sealed class GovernorImporter(Address address) : Importer(Kind, address)
{
    public const string Kind = "governor";

    /// <summary>The longest period that the model accepts, in seconds.</summary>
    internal const long MaxPeriod = 365 * TimeSpan.SecondsPerDay;

    private const double MaxTreasury = 1e12;

    /// <summary>The turnout as a multiple of the quorum. It was 1.58 in Compound's vote of July 2024.</summary>
    private const double TurnoutMultiple = 1.5;

    /// <summary>The treasury as a share of the token's supply, if the timelock holds none of it (assumed).</summary>
    private const double DefaultTreasuryShare = 0.1;

    /// <summary>The voting token, or null to ask the governor for it.</summary>
    public Address? Token { get; init; }

    /// <summary>The dollar price of the voting token, or null if the user has not given it.</summary>
    public double? TokenPrice { get; init; }

    /// <summary>The dollar value that a proposal can take, or null to value the timelock's voting tokens.</summary>
    public double? Value { get; init; }

    /// <summary>The quorum in whole tokens, or null to ask the governor for it.</summary>
    public double? Quorum { get; init; }

    /// <summary>The length in seconds of the blocks that the governor counts, or null to measure it.</summary>
    public double? BlockSeconds { get; init; }

    private protected override async Task ReadAsync(ChainReader chain, ImportResult result)
    {
        var periods = await chain.CallEachAsync(Address, "votingDelay()", "votingPeriod()");
        if (!periods.All(call => call.Succeeded))
        {
            throw WrongContract("an OpenZeppelin Governor, a GovernorAlpha or a GovernorBravo",
                "give the address that receives proposals, not that of the timelock or the token");
        }

        var clock = await GovernorClock.ReadAsync(chain, Address, BlockSeconds);
        var timelock = await GovernorTimelock.ReadAsync(chain, Address, result);
        var dao = result.AddInstance("dao", "token-governance");
        var votingTime = AddPeriods(dao, clock, periods, timelock);
        var token = await ReadTokenAsync(chain, result);
        var quorum = await AddQuorumAsync(chain, dao, clock, token);
        dao.Assume("honestVotes", $"{ValueText.Number(TurnoutMultiple * quorum)} token",
            $"{TurnoutMultiple} times the quorum; use the median turnout of recent votes");
        var supply = await ReadSupplyAsync(chain, clock, token);
        result.Facts.Read("supply", ValueText.Exact(supply), "the token's total supply");
        var treasury = await AddTreasuryAsync(chain, result, dao, token, timelock.Executor, supply);
        await AddOtherPowersAsync(chain, result, token);
        dao.Assume("guardians", "0", "no veto; if a multisig can cancel proposals, set guardians and vetoThreshold");
        WarnWithoutPrice(result, token);

        result.Summary = $"A proposal needs {ValueText.Number(quorum)} {token.Symbol} of a supply of "
            + $"{ValueText.Number(supply)}. It can be executed after {ValueText.RoundedDuration(votingTime)} of delay "
            + $"and voting, and a timelock of {ValueText.RoundedDuration(timelock.Delay)}.";
        var figures = new GovernorFigures(votingTime, timelock.Delay, treasury, supply, TokenPrice ?? 1);
        result.Campaign = GovernorCampaign.Format(token.Symbol, figures);
    }

    /// <summary>Adds the three periods, and returns the time from a proposal to the end of its vote.</summary>
    private static long AddPeriods(ValueList dao, GovernorClock clock, CallResult[] periods, GovernorTimelock timelock)
    {
        var delay = periods[0].GetInteger(0, 0, uint.MaxValue);
        var period = periods[1].GetInteger(0, 1, uint.MaxValue);
        if (Math.Max(Math.Max(delay, period) * clock.UnitSeconds, timelock.Delay) > MaxPeriod)
        {
            throw new ImportException(ImportFailure.InvalidInput, "the voting delay, the voting period or the timelock "
                + "is longer than a year, which the model does not accept; check the governor and the block time");
        }

        // In the model, a delay of 0 lets flash loans vote. These governors count the votes at the end of a block.
        var effectiveDelay = Math.Max(delay, 1);
        var described = clock.Describe("votingDelay", effectiveDelay);
        const string ZeroSource = "votingDelay() is 0, but votes count only after the block, unlike flash loans";
        dao.Add(delay > 0 ? described : described with { Source = ZeroSource })
            .Add(clock.Describe("votingPeriod", period))
            .Read("timelock", ValueText.Duration(timelock.Delay), timelock.Source);
        return clock.ToSeconds(effectiveDelay) + clock.ToSeconds(period);
    }

    private static async Task<double> ReadSupplyAsync(ChainReader chain, GovernorClock clock, Erc20Token token)
    {
        var results = await chain.CallAsync(
            [new(token.Address, "totalSupply()"), new(token.Address, "getPastTotalSupply(uint256)", clock.Now - 1)]);
        var call = Array.Find(results, candidate => candidate.Succeeded) ?? results[0];
        return call.GetUnsigned().IsZero ? throw call.Invalid("a supply of 0") : token.ToTokens(call.GetUnsigned());
    }

    private async Task<Erc20Token> ReadTokenAsync(ChainReader chain, ImportResult result)
    {
        var getters = await chain.CallEachAsync(Address, "token()", "comp()", "uni()");
        var found = Array.Find(getters, getter => getter.Succeeded)?.GetAddress();
        var tokenAddress = found ?? Token ?? throw new ImportException(ImportFailure.InvalidInput,
            $"the governor {Address} has none of token(), comp() and uni(); give its voting token with --token");
        if (tokenAddress != (Token ?? tokenAddress))
        {
            throw new ImportException(ImportFailure.InvalidInput,
                $"the governor's voting token is {tokenAddress}, not the one given; leave out --token");
        }

        // An ERC-721 token has no decimals, and each one is a vote.
        var token = (await chain.CallAsync(tokenAddress, "decimals()")).Succeeded
            ? (await Erc20Token.ReadAsync(chain, [tokenAddress]))[0]
            : new Erc20Token(tokenAddress, "tokens", 0);
        var text = $"{token.Symbol} at {token.Address} with {token.Decimals} decimals";
        result.Facts.Add(found is null
            ? new ImportedValue("token", text, Origin.Assumed, "--token")
            : new ImportedValue("token", text, Origin.Read, "token(), comp() or uni()"));
        return token;
    }

    private async Task<double> AddQuorumAsync(ChainReader chain, ValueList dao, GovernorClock clock, Erc20Token token)
    {
        if (Quorum is { } given)
        {
            dao.Assume("quorum", $"{ValueText.Exact(given)} token", "--quorum");
            return given;
        }

        // quorum() reverts for the present, whose votes can still change.
        var results = await chain.CallAsync(
            [new(Address, "quorum(uint256)", clock.Now - 1), new(Address, "quorumVotes()")]);
        var call = Array.Find(results, candidate => candidate.Succeeded && !candidate.GetUnsigned().IsZero)
            ?? throw new ImportException(ImportFailure.InvalidInput, "the quorum is unknown, because quorum() and "
                + "quorumVotes() answer 0 or nothing. Some governors, such as Optimism's, have a quorum for each "
                + "proposal; give the number of tokens with --quorum");
        var units = call.GetUnsigned();
        if (units < BigInteger.Pow(10, token.Decimals))
        {
            dao.Assume("quorum", "1 token", $"the model's minimum; the real quorum is {token.FormatTokens(units)}");
            return 1;
        }

        var source = call == results[0] ? $"quorum({clock.Now - 1})" : "quorumVotes()";
        dao.Read("quorum", $"{token.FormatTokens(units)} token", source);
        return token.ToTokens(units);
    }

    private async Task<double> AddTreasuryAsync(
        ChainReader chain, ImportResult result, ValueList dao, Erc20Token token, Address holder, double supply)
    {
        var units = (await chain.CallAsync(token.Address, "balanceOf(address)", holder)).GetUnsigned();
        result.Facts.Read("treasuryTokens", token.FormatTokens(units), $"balanceOf({holder})");
        var tokens = units.IsZero ? DefaultTreasuryShare * supply : token.ToTokens(units);
        var treasury = Value ?? tokens * (TokenPrice ?? 1);
        if (treasury > MaxTreasury)
        {
            throw new ImportException(ImportFailure.InvalidInput, "the treasury would be worth "
                + $"{ValueText.Dollars(treasury)}, which is implausible; check --token-price, or give --value");
        }

        var basis = units.IsZero
            ? $"a tenth of the supply of {token.Symbol}, because {holder} holds none"
            : $"the {ValueText.Number(tokens)} {token.Symbol} that {holder} holds";
        dao.Assume("treasury", $"{ValueText.Exact(treasury)} USD", Value is null ? basis : "--value");
        if (Value is null)
        {
            result.Warn($"The treasury is assumed to be {basis}. Other assets and the protocols that the governor "
                + "controls are not read. Give the whole value that a proposal can take with --value.");
        }

        return treasury;
    }

    private async Task AddOtherPowersAsync(ChainReader chain, ImportResult result, Erc20Token token)
    {
        var results = await chain.CallEachAsync(Address, "proposalThreshold()", "guardian()", "proposalGuardian()");
        if (results[0].Succeeded)
        {
            result.Facts.Read("proposalThreshold", token.FormatTokens(results[0].GetUnsigned()), "proposalThreshold()");
        }

        var guardian = results[1..].Where(call => call.Succeeded).Select(call => call.GetAddress())
            .FirstOrDefault(account => !account.IsZero);
        if (!guardian.IsZero)
        {
            result.Facts.Read("guardian", $"{guardian}", "guardian() or proposalGuardian()");
            result.Warn($"The governor names the guardian {guardian}, but the campaign assumes no veto. If that is a "
                + "Safe, 'import safe' gives the values for guardians and vetoThreshold.");
        }
    }

    private void WarnWithoutPrice(ImportResult result, Erc20Token token)
    {
        if (TokenPrice is null)
        {
            result.Warn($"The price of {token.Symbol} is not read. Without --token-price it is set to 1 USD, so every "
                + $"amount in USD is really an amount of {token.Symbol}.");
        }
    }
}
