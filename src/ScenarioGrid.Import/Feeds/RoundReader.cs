using System.Numerics;
using ScenarioGrid.Import.Chains;
using ScenarioGrid.Import.Rpc;

namespace ScenarioGrid.Import.Feeds;

/// <summary>Reads the rounds of a Chainlink feed backwards in time, through all phases of its proxy.</summary>
/// <remarks>
/// <para>
/// A round's id is its phase times 2^64 plus its number. An aggregator often reports before the proxy switches to it,
/// and continues after it has been replaced. The proxy does not record the time of a switch, so each phase is used from
/// its first round until the first round of the next.
/// </para>
/// <para>Answers are read only through the proxy, because aggregators may reject calls from other contracts.</para>
/// <para>Source: AggregatorProxy.sol, version 0.6, in Chainlink's contracts.</para>
/// </remarks>
/// <param name="chain">The chain.</param>
/// <param name="feed">The proxy, or an aggregator.</param>
/// <param name="since">The first time of interest. The round that was current at that time is included.</param>
/// <param name="maxRounds">The largest number of rounds to ask for.</param>
internal sealed class RoundReader(ChainReader chain, Address feed, long since, int maxRounds)
{
    public const int MaxDecimals = 36;

    private const string Step = "reading the rounds";
    private const int PhaseShift = 64;
    private const int RoundIdBits = 80;
    private const int MaxPhases = 64;

    /// <summary>The start of 2015, before the first block of Ethereum.</summary>
    private const long MinTime = 1_420_070_400;

    /// <summary>The number of rounds that one request tries in the search for the end of a phase.</summary>
    private const int Probes = 64;

    /// <summary>The first distance between probes. The search then covers all round numbers of 32 bits.</summary>
    private const long FirstProbeStep = 1L << 30;

    /// <summary>The number of requests with one distance. A second one steps over a missing round.</summary>
    private const int MaxProbeRequests = 8;

    /// <summary>The rounds so far, with the latest first.</summary>
    private readonly List<FeedRound> _rounds = [];

    private int _askedCount;

    /// <summary>The number of rounds within the history that have no answer of their own.</summary>
    public int MissingCount { get; private set; }

    /// <summary>Whether the limit on the number of rounds ended the reading.</summary>
    public bool IsTruncated => _askedCount >= maxRounds && !HasReachedStart;

    private bool HasReachedStart => _rounds.Count > 0 && _rounds[^1].Time <= since;

    private bool IsDone => HasReachedStart || _askedCount >= maxRounds;

    /// <summary>Returns the rounds in the order of time.</summary>
    /// <param name="latest">The result of <c>latestRoundData()</c>.</param>
    /// <param name="decimals">The decimals of the current phase.</param>
    public async Task<FeedRound[]> ReadAsync(CallResult latest, int decimals)
    {
        var latestId = latest.GetUnsigned(0, RoundIdBits);
        var latestPhase = (int)(latestId >> PhaseShift);
        var number = latestId & ulong.MaxValue;
        var lastNumber = number <= long.MaxValue ? (long)number : throw latest.Invalid("an impossible round");
        await ReadPhaseAsync(latestPhase, lastNumber, decimals);
        for (var phase = latestPhase - 1; phase > Math.Max(latestPhase - MaxPhases, 0) && !IsDone; phase--)
        {
            var end = _rounds.Count > 0 ? _rounds[^1].Time : chain.Block.Timestamp;
            var last = await FindLastRoundAsync(phase, end);
            await ReadPhaseAsync(phase, last, await ReadDecimalsAsync(phase) ?? decimals);
        }

        chain.Options.OnProgress(Step, 1);
        return [.. Enumerable.Reverse(_rounds)];
    }

    private static BigInteger GetId(int phase, long number) => ((BigInteger)phase << PhaseShift) + number;

    private async Task<int?> ReadDecimalsAsync(int phase)
    {
        var aggregator = await chain.CallAsync(feed, "phaseAggregators(uint16)", phase);
        var decimals = aggregator.Succeeded ? await chain.CallAsync(aggregator.GetAddress(), "decimals()") : null;
        return decimals is { Succeeded: true } ? (int)decimals.GetInteger(0, 0, MaxDecimals) : null;
    }

    private async Task ReadPhaseAsync(int phase, long lastNumber, int decimals)
    {
        var skipped = 0;
        for (var next = lastNumber; next > 0 && !IsDone;)
        {
            var count = (int)Math.Min(Math.Min(ChainReader.MaxBatchCalls, maxRounds - _askedCount), next);
            long[] numbers = [.. Enumerable.Range(0, count).Select(offset => next - offset)];
            foreach (var round in (await GetRoundsAsync(phase, numbers, decimals)).TakeWhile(_ => !HasReachedStart))
            {
                if (round is null)
                {
                    skipped++;
                    continue;
                }

                Add(round);
                MissingCount += skipped;
                skipped = 0;
            }

            next -= count;
            _askedCount += count;
            ReportProgress(isFirst: _askedCount == count);
        }
    }

    private void Add(FeedRound round)
    {
        if (_rounds.Count > 0 && round.Time > _rounds[^1].Time)
        {
            throw new ImportException(ImportFailure.InvalidData, $"round {round.Number} of phase {round.Phase} "
                + $"of the feed {feed} is dated after a later round; start after it with --since");
        }

        _rounds.Add(round);
    }

    private void ReportProgress(bool isFirst)
    {
        if (IsDone || _rounds.Count == 0)
        {
            return;
        }

        var timeShare = (double)(chain.Block.Timestamp - _rounds[^1].Time) / (chain.Block.Timestamp - since);
        var share = Math.Max(timeShare, (double)_askedCount / maxRounds);
        if (isFirst && _askedCount == ChainReader.MaxBatchCalls)
        {
            chain.Options.OnMessage($"{Step}: up to about {_askedCount / share:0} rounds, in batches of {_askedCount}");
        }

        chain.Options.OnProgress(Step, share);
    }

    /// <summary>Returns the number of a phase's last round before a time, or 0 if there is none.</summary>
    private async Task<long> FindLastRoundAsync(int phase, long end)
    {
        var last = 0L;
        for (var step = FirstProbeStep; step > 0; step /= Probes)
        {
            for (var request = 0; request < MaxProbeRequests; request++)
            {
                long[] numbers = [.. Enumerable.Range(1, Probes).Select(multiple => last + multiple * step)];
                var rounds = await GetRoundsAsync(phase, numbers, decimals: 0);
                if (Array.FindLast(rounds, round => round?.Time < end) is not { } found)
                {
                    break;
                }

                last = found.Number;
            }
        }

        return last;
    }

    /// <summary>Returns a round for each number, or null if it has no answer of its own.</summary>
    private async Task<FeedRound?[]> GetRoundsAsync(int phase, long[] numbers, int decimals)
    {
        var results = await chain.CallAsync(
            numbers.Select(number => new ContractCall(feed, "getRoundData(uint80)", GetId(phase, number))));
        return [.. numbers.Zip(results, (number, result) => ToRound(phase, number, decimals, result))];
    }

    private FeedRound? ToRound(int phase, long number, int decimals, CallResult result)
    {
        // The words are roundId, answer, startedAt, updatedAt and answeredInRound. For an unknown round, some
        // aggregators revert and others return zeros.
        if (!result.Succeeded || result.GetUnsigned(3).IsZero)
        {
            return null;
        }

        var id = GetId(phase, number);
        if (result.GetUnsigned(0) != id)
        {
            throw result.Invalid("another round than the one requested");
        }

        // A round that timed out repeats the answer of an earlier one.
        var answeredIn = result.GetUnsigned(4) & ulong.MaxValue;
        var time = result.GetInteger(3, MinTime, chain.Block.Timestamp);
        return answeredIn > 0 && answeredIn < number
            ? null
            : new FeedRound(phase, number, time, result.GetSigned(1), decimals);
    }
}
