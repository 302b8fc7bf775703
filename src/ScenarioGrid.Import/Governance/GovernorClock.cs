using ScenarioGrid.Import.Chains;
using ScenarioGrid.Import.Results;
using ScenarioGrid.Import.Rpc;

namespace ScenarioGrid.Import.Governance;

/// <summary>The clock in which a governor measures its periods (ERC-6372).</summary>
/// <param name="Now">The clock's value at the imported block.</param>
/// <param name="UnitSeconds">The length of one unit of the clock.</param>
/// <param name="Origin">The origin of that length, which is <see cref="Origin.Read"/> only for timestamps.</param>
internal sealed record GovernorClock(long Now, double UnitSeconds, Origin Origin)
{
    private const long MaxTimepoint = (1L << 48) - 1;
    private const int MinSampleBlocks = 100;
    private const int MaxSampleBlocks = 10_000;

    /// <summary>Reads the clock. A governor without <c>CLOCK_MODE()</c> counts blocks.</summary>
    /// <param name="chain">The chain.</param>
    /// <param name="governor">The governor.</param>
    /// <param name="blockSeconds">The block time that the user has given, or null to measure it.</param>
    public static async Task<GovernorClock> ReadAsync(ChainReader chain, Address governor, double? blockSeconds)
    {
        var results = await chain.CallEachAsync(governor, "CLOCK_MODE()", "clock()");
        var mode = results[0].Succeeded ? results[0].GetText() : "mode=blocknumber";
        var now = results[1].Succeeded ? results[1].GetInteger(0, 1, MaxTimepoint) : await ReadBlockNumberAsync(chain);
        var settings = mode.Split('&');
        if (settings.Contains("mode=timestamp"))
        {
            return blockSeconds is null
                ? new GovernorClock(results[1].GetInteger(0, 1, MaxTimepoint), 1, Origin.Read)
                : throw Reject("the governor counts seconds, so --block-time has no effect; leave it out");
        }

        if (!settings.Contains("mode=blocknumber"))
        {
            throw Reject($"the governor has the clock '{mode}', but only blocks and timestamps are supported");
        }

        if (blockSeconds is { } given)
        {
            return new GovernorClock(now, given, Origin.Assumed);
        }

        return now != chain.Block.Number
            ? throw Reject("the governor counts the blocks of another chain; give their length with --block-time")
            : new GovernorClock(now, await MeasureBlockTimeAsync(chain), Origin.Estimated);
    }

    /// <summary>Converts a period to whole seconds, rounding up so that a period above 0 stays above 0.</summary>
    public long ToSeconds(long units) => (long)Math.Ceiling(Math.Round(units * UnitSeconds, 3));

    /// <summary>Returns the parameter for a period that a function of the same name has returned.</summary>
    public ImportedValue Describe(string name, long units)
    {
        var source = Origin == Origin.Read
            ? $"{name}()"
            : $"{name}() in blocks ({units}), times {ValueText.Number(UnitSeconds)} s";
        return new ImportedValue(name, ValueText.Duration(ToSeconds(units)), Origin, source);
    }

    /// <summary>Returns the block number that contracts see, which on Arbitrum is that of Ethereum.</summary>
    private static async Task<long> ReadBlockNumberAsync(ChainReader chain)
    {
        var number = await chain.CallAsync(ChainReader.Multicall, "getBlockNumber()");
        return number.Succeeded ? number.GetInteger(0, 1, MaxTimepoint) : chain.Block.Number;
    }

    private static async Task<double> MeasureBlockTimeAsync(ChainReader chain)
    {
        // The time of the genesis block is often arbitrary.
        var count = Math.Min(chain.Block.Number - 1, MaxSampleBlocks);
        var elapsed = count < MinSampleBlocks
            ? 0
            : chain.Block.Timestamp - (await chain.GetBlockAsync(chain.Block.Number - count)).Timestamp;
        return elapsed > 0
            ? (double)elapsed / count
            : throw Reject("the governor counts blocks, and this chain has too short a history to measure their "
                + "length; give it with --block-time");
    }

    private static ImportException Reject(string message) => new(ImportFailure.InvalidInput, message);
}
