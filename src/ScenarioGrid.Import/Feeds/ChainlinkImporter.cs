using ScenarioGrid.Import.Chains;
using ScenarioGrid.Import.Results;
using ScenarioGrid.Import.Rpc;

namespace ScenarioGrid.Import.Feeds;

/// <summary>Imports the history of a Chainlink feed as a price file, a market and a <c>push-feed</c>.</summary>
public sealed class ChainlinkImporter(Address address) : Importer(Kind, address)
{
    public const string Kind = "chainlink";

    /// <summary>The number of rounds that are read unless the user gives another.</summary>
    public const int DefaultRounds = 50_000;

    /// <summary>The largest number of rounds that can be read.</summary>
    public const int MaxRounds = 500_000;

    private const string PriceFile = "prices.csv";
    private const long DefaultHistory = 365 * TimeSpan.SecondsPerDay;
    private const double MinPrice = 1e-9;
    private const double MaxPrice = 1e9;

    /// <summary>The number of heartbeats without an answer that counts as an outage.</summary>
    private const int OutageHeartbeats = 2;

    /// <summary>The start of the history. Without it, a block and a number of rounds, one year is read.</summary>
    public DateTimeOffset? Since { get; init; }

    /// <summary>The block whose time is the start of the history, unless <see cref="Since"/> is given.</summary>
    public long? FromBlock { get; init; }

    /// <summary>The largest number of rounds to read, from the latest backwards.</summary>
    public int? Rounds { get; init; }

    /// <summary>The dollar price of the unit of the answers. If it is null, that unit must be the dollar.</summary>
    public double? QuotePrice { get; init; }

    private protected override async Task ReadAsync(ChainReader chain, ImportResult result)
    {
        var head = await chain.CallEachAsync(Address, "latestRoundData()", "decimals()", "description()");
        if (!head.All(call => call.Succeeded))
        {
            throw WrongContract("a Chainlink feed with a public history",
                "give the address of the feed's proxy, not that of its aggregator or of a protocol's adapter");
        }

        var name = CleanName(head[2].GetText());
        result.Facts.Read("description", name, "description()");
        var quotePrice = GetQuotePrice(name, result);
        var decimals = (int)head[1].GetInteger(0, 0, RoundReader.MaxDecimals);
        var rounds = await ReadRoundsAsync(chain, head[0], decimals, result);
        var bars = (rounds.Length < 2 ? null : PriceBars.Create(rounds)) ?? throw Reject("the feed's positive answers "
            + $"in this period ({rounds.Length}) are too few for a price file; read more with --since or --rounds");
        var spot = rounds[^1].Price * quotePrice;
        if (spot is < MinPrice or > MaxPrice)
        {
            throw Reject($"the feed's latest answer is {ValueText.Dollars(spot)}, but a market needs a price of 1e-9 "
                + "to 1e9 USD; check that the feed reports a price, and check --quote-price");
        }

        var conversion = QuotePrice is null ? "" : ", multiplied by the ASSUMED --quote-price";
        AddPrices(result, bars, quotePrice, conversion);
        result.AddInstance("market", "bootstrap-market")
            .Read("spot", $"{ValueText.Exact(spot)} USD", $"the latest answer{conversion}")
            .Read("series", $"{{file: {PriceFile}}}", $"getRoundData(){conversion}");
        var triggers = new FeedTriggers(rounds);
        var feed = result.AddInstance("feed", "push-feed");
        triggers.AddTo(feed);
        await AddAnswerLimitsAsync(chain, feed, decimals, quotePrice);
        WarnAboutOutages(result, rounds, triggers.Heartbeat);
        result.Summary = $"The feed {name} gave {rounds.Length} answers from {ValueText.Time(rounds[0].Time)} to "
            + $"{ValueText.Time(rounds[^1].Time)}. They suggest a heartbeat of "
            + $"{ValueText.RoundedDuration(triggers.Heartbeat)} and a deviation threshold of "
            + $"{ValueText.Percent(triggers.Deviation)}.";
        result.Campaign = FeedCampaign.Format(name, triggers.Deviation);
    }

    /// <summary>Removes the characters that have a meaning in YAML, Markdown or HTML.</summary>
    private static string CleanName(string description) => string.Concat(
        description.Select(c => char.IsAsciiLetterOrDigit(c) || c is ' ' or '/' or '-' ? c : '_')).Trim();

    private static ImportException Reject(string message) => new(ImportFailure.InvalidInput, message);

    private static void AddPrices(ImportResult result, PriceBars bars, double quotePrice, string conversion)
    {
        var source = $"getRoundData(){conversion}";
        result.AddTable(PriceFile, bars.Format(quotePrice))
            .Assume("time", $"the start of a bar of {ValueText.Duration(bars.Seconds)}", "chosen to suit the updates")
            .Read("open", "the answer that was current at the start of the bar", source)
            .Read("high", "the highest answer that was current during the bar", source)
            .Read("low", "the lowest answer that was current during the bar", source)
            .Read("close", "the answer that was current at the end of the bar", source);
        result.Facts.Read("barsWithoutUpdate", $"{bars.HeldCount} of {bars.Bars.Count}", "getRoundData()");
    }

    private static void AddRounds(ImportResult result, FeedRound[] rounds)
    {
        var lines = rounds.Select(round => $"{round.Phase},{round.Number},{ValueText.Time(round.Time)},"
            + Erc20Token.FormatFixedPoint(round.Answer, round.Decimals));
        result.AddTable("rounds.csv", lines.Prepend("phase,round,time,answer"))
            .Read("phase", "the number of the proxy's aggregator", "getRoundData()")
            .Read("round", "the number of the round within its phase", "getRoundData()")
            .Read("time", "updatedAt", "getRoundData()")
            .Read("answer", "the answer in the feed's own unit", "getRoundData(), decimals()");
        result.AddCheck($"The {rounds.Length} rounds have the requested ids and are in the order of time.");
        var phaseCount = rounds.DistinctBy(round => round.Phase).Count();
        if (phaseCount > 1)
        {
            result.Warn($"The history spans {phaseCount} aggregators. Each is used from its first round, although the "
                + "proxy may have switched to it later, and the feed's settings may have changed.");
        }
    }

    private static void WarnAboutOutages(ImportResult result, FeedRound[] rounds, long heartbeat)
    {
        var ends = rounds.Skip(1).Select(round => round.Time).Append(result.Block.Timestamp);
        var outages = rounds.Zip(ends, (round, end) => (Start: round.Time, Length: end - round.Time))
            .Where(outage => outage.Length > OutageHeartbeats * heartbeat).ToArray();
        if (outages.Length > 0)
        {
            var (start, length) = outages.MaxBy(outage => outage.Length);
            result.Warn($"Periods of more than {OutageHeartbeats} heartbeats without an answer: {outages.Length}. "
                + $"The longest lasted {ValueText.RoundedDuration(length)} from {ValueText.Time(start)}. "
                + $"{PriceFile} holds the last answer, and the campaign has no such outage.");
        }
    }

    private double GetQuotePrice(string name, ImportResult result)
    {
        var isInDollars = name.Replace(" ", "", StringComparison.Ordinal).EndsWith("/USD", StringComparison.Ordinal);
        if (QuotePrice is not { } given)
        {
            return isInDollars ? 1 : throw Reject($"the feed '{name}' is not quoted in USD; give the dollar price of "
                + "the unit of its answers with --quote-price");
        }

        if (isInDollars && given != 1)
        {
            throw Reject($"the feed '{name}' is quoted in USD; leave out --quote-price");
        }

        result.Facts.Assume("quotePrice", $"{ValueText.Exact(given)} USD", "--quote-price");
        if (!isInDollars)
        {
            result.Warn($"All answers are multiplied by {ValueText.Exact(given)} USD, so {PriceFile} lacks the moves "
                + "of the unit in which the feed is quoted.");
        }

        return given;
    }

    private async Task<long> GetStartAsync(ChainReader chain)
    {
        var start = Since?.ToUnixTimeSeconds();
        if (start is null && FromBlock is { } block)
        {
            start = (await chain.GetBlockAsync(Math.Min(block, chain.Block.Number))).Timestamp;
        }

        if (start >= chain.Block.Timestamp)
        {
            throw Reject($"the history must start before block {chain.Block.Number} ({chain.Block.Time}); "
                + "check --since or --from-block");
        }

        return start ?? (Rounds is null ? chain.Block.Timestamp - DefaultHistory : 0);
    }

    /// <summary>Adds the table of all rounds, and returns those with a positive answer of the right scale.</summary>
    private async Task<FeedRound[]> ReadRoundsAsync(
        ChainReader chain, CallResult latest, int decimals, ImportResult result)
    {
        var since = await GetStartAsync(chain);
        var reader = new RoundReader(chain, Address, since, Rounds ?? DefaultRounds);
        var rounds = await reader.ReadAsync(latest, decimals);
        if (rounds.Length == 0)
        {
            throw WrongContract("a feed that keeps its history", "give the address of a Chainlink proxy");
        }

        if (rounds[^1].Answer != latest.GetSigned(1))
        {
            throw latest.Invalid("an answer that getRoundData() does not confirm");
        }

        AddRounds(result, rounds);
        if (reader.IsTruncated && since > 0)
        {
            result.Warn($"The limit on the number of rounds ends the history at {ValueText.Time(rounds[0].Time)}. "
                + "Raise it with --rounds.");
        }

        var positive = Array.FindAll(rounds, round => round.Answer.Sign > 0);
        if (reader.MissingCount > 0 || positive.Length < rounds.Length)
        {
            result.Warn($"Rounds that {PriceFile} omits because they have no positive answer: "
                + $"{reader.MissingCount + rounds.Length - positive.Length}.");
        }

        return FeedScale.KeepConsistent(positive, result);
    }

    /// <summary>Adds the aggregator's limits on its answers, if the price of a market can reach them.</summary>
    private async Task AddAnswerLimitsAsync(ChainReader chain, ValueList feed, int decimals, double quotePrice)
    {
        var link = await chain.CallAsync(Address, "aggregator()");
        string[] getters = ["minAnswer()", "minSubmissionValue()", "maxAnswer()", "maxSubmissionValue()"];
        var results = await chain.CallEachAsync(link.Succeeded ? link.GetAddress() : Address, getters);
        foreach (var (name, first) in (KeyValuePair<string, int>[])[new("minAnswer", 0), new("maxAnswer", 2)])
        {
            var index = results[first].Succeeded ? first : first + 1;
            var limit = results[index].Succeeded ? Erc20Token.ToDouble(results[index].GetSigned(), decimals) : 0;
            if (limit * quotePrice is >= MinPrice and <= MaxPrice)
            {
                feed.Read(name, $"{ValueText.Exact(limit * quotePrice)} USD", $"{getters[index]} of the aggregator");
            }
        }
    }
}
