using System.Globalization;
using Microsoft.Extensions.Logging;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Engine.Cases;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Grains.Contracts;
using ScenarioGrid.Grains.JobStore;
using ScenarioGrid.Grains.Telemetry;

namespace ScenarioGrid.Grains.Coordination;

/// <summary>The results of one campaign. Only the shards that have work in progress are in memory.</summary>
internal sealed class ResultLedger(FencedWriter writer, IJobStore store, ILogger log)
{
    private const int MaxStoredConflicts = 100;

    /// <summary>The size of the results in one stored entry, which must fit into a message to a client.</summary>
    private const int MaxEntryBytes = 1 << 20;

    /// <summary>The number of shards that are read at a time.</summary>
    private const int PageSize = 16;

    private readonly string _id = writer.Campaign.Id;
    private readonly int _shardCount = Shard.CountShards(writer.Campaign.Cells);
    private readonly ShardReader _reader = new(store, writer.Campaign);
    private readonly OrderedDictionary<long, OpenShard> _open = [];
    private readonly HashSet<string> _faultySilos = [];

    /// <summary>The cases that were asked for. A late result can start a dispute after its case was closed.</summary>
    private readonly Dictionary<long, CaseTask> _cases = [];

    /// <summary>The changed shards, each with its new results.</summary>
    private readonly Dictionary<OpenShard, List<byte[]>> _unwritten = [];

    private readonly List<long> _firstCells = [.. writer.Campaign.FirstCells ?? []];

    /// <summary>The first shard that was not read yet. All earlier ones are complete or open.</summary>
    private int _nextShard;

    /// <summary>False if no other coordinator can take over, so that storing the values of ranges is useless.</summary>
    public bool StoresRanges { get; init; } = true;

    /// <summary>True if the silos keep simulated values for one another.</summary>
    public bool SharesValues { get; init; }

    /// <summary>The cells and cases that are divided.</summary>
    public StoredDivision Division { get; } = new(writer, store);

    /// <summary>The measured speed of the campaign's tasks.</summary>
    public WorkRate Rate { get; } = new();

    /// <summary>The shards in memory, in the order in which they were opened.</summary>
    public IEnumerable<OpenShard> Shards => _open.Values;

    /// <summary>The shards for which the campaign waits.</summary>
    public IEnumerable<OpenShard> ShardsWithWork => Shards.Where(shard => shard.HasWork);

    /// <summary>The cells that are computed first and have no result yet. Their shards are open.</summary>
    public IReadOnlyList<long> FirstCells => _firstCells;

    /// <summary>The shards that have changed since the last write.</summary>
    public IEnumerable<OpenShard> ChangedShards => _unwritten.Keys;

    /// <summary>The silos that were found to return wrong results, and the stored values that are in doubt.</summary>
    public IReadOnlySet<string> FaultySilos => _faultySilos;

    /// <summary>A number that increases whenever an accepted result may have proved wrong.</summary>
    public int Revision { get; private set; }

    /// <summary>True if replica verification is on. It then covers every task that is reopened.</summary>
    public bool IsVerified => writer.Campaign.VerifiedShare > 0;

    /// <summary>The number of cells without a result.</summary>
    public long OpenCells => Math.Max(0, writer.Campaign.Cells - writer.GetCounter(CounterNames.Done));

    /// <summary>The number of shards from the first whose cells all have a result.</summary>
    public int FilledShards => (int)Shards.Where(shard => !shard.IsCase && shard.Record.Done.Count < shard.Record.Count)
        .Select(shard => shard.Number).Append(_nextShard).Min();

    /// <summary>True if every cell has a result, which may still await its verification.</summary>
    public bool HasAllCells =>
        _nextShard == _shardCount && Shards.All(shard => shard.IsCase || shard.Record.Open.Count == 0);

    /// <summary>True if every cell and every requested case has a result, and no verification is pending.</summary>
    public bool IsComplete => _nextShard == _shardCount && !ShardsWithWork.Any();

    /// <summary>Returns a shard that is open.</summary>
    public OpenShard this[long shard] => _open[shard];

    /// <summary>Returns whether a task is one of the <see cref="FirstCells"/>.</summary>
    public bool IsFirstCell(OpenShard shard, int index) => !shard.IsCase && _firstCells.Contains(shard.GetCell(index));

    /// <summary>Reads the speed, the division and the ranges of cells that earlier coordinators have left.</summary>
    public async Task RestoreAsync()
    {
        var microseconds = writer.GetCounter(CounterNames.MicrosecondsPrefix + TaskProgress.Sweep);
        Rate.Add(microseconds / 1e6, writer.GetCounter(CounterNames.PathTicksPrefix + TaskProgress.Sweep));
        await Division.LoadAsync();
        foreach (var request in await writer.RetryAsync(() => store.GetMembersAsync(StoreKeys.Replicas(_id))))
        {
            var task = CaseTask.Create(CaseRequest.FromJson(request), TaskProgress.Sweep);
            _cases[task.Key] = task;
        }

        await OpenAsync(_cases.Keys);
    }

    /// <summary>Reads the shards that are not in memory.</summary>
    public async Task OpenAsync(IEnumerable<long> shards)
    {
        long[] missing = [.. shards.Where(shard => !_open.ContainsKey(shard)).Distinct()];
        var records = missing.Length == 0 ? [] : await writer.RetryAsync(() => _reader.ReadRecordsAsync(missing));
        foreach (var (number, record) in missing.Zip(records))
        {
            _open.Add(number, new OpenShard(number, record) { Case = _cases.GetValueOrDefault(number) });
        }
    }

    /// <summary>Opens further shards until enough cells are free or no shard is left.</summary>
    public async Task OpenCellsAsync(long wanted)
    {
        await OpenAsync(_firstCells.Select(cell => cell / Shard.Capacity));
        _firstCells.RemoveAll(cell => _open[cell / Shard.Capacity].Record.Done.Contains(ShardRecord.GetIndex(cell)));
        while (_nextShard < _shardCount && Shards.Sum(shard => shard.FreshTasks.Count) < wanted)
        {
            var count = Math.Min(PageSize, _shardCount - _nextShard);
            await OpenAsync(Enumerable.Range(_nextShard, count).Select(shard => (long)shard));
            _nextShard += count;
            CloseUnusedShards();
        }
    }

    /// <summary>Opens a case, with its stored result if that is intact and trusted.</summary>
    public async Task<OpenShard> OpenCaseAsync(CaseTask task)
    {
        await OpenAsync([task.Key]);
        var shard = _open[task.Key];

        // The copy does not keep the result in memory.
        shard.Case = new CaseTask(task.Request, task.Paths, task.Step) { IsRange = task.IsRange };
        _cases[task.Key] = shard.Case;
        if (shard.Record.Done.Count > 0)
        {
            shard.CaseResult ??= (await writer.RetryAsync(() => _reader.ReadResultsAsync(task.Key)))[0];
            if (!shard.Record.IsValid(0, shard.CaseResult, _faultySilos))
            {
                Change(shard, record => record.Reopen([0], IsVerified));
                shard.CaseResult = null;
            }
        }

        KeepForReplica(shard);
        return shard;
    }

    /// <summary>Adds a guess to a case that is open. It changes nothing for a case that is needed.</summary>
    public async Task AddGuessAsync(CaseTask task)
    {
        var shard = _open[task.Key];
        shard.Case ??= new CaseTask(task.Request, task.Paths, task.Step) { IsRange = task.IsRange, Guess = task.Guess };
        _cases[task.Key] = shard.Case;
        if (shard.Record.Done.Count > 0)
        {
            shard.CaseResult ??= (await writer.RetryAsync(() => _reader.ReadResultsAsync(task.Key)))[0];
        }
    }

    /// <summary>Stops waiting for a case. It is not assigned again.</summary>
    public void AbandonCase(OpenShard shard)
    {
        shard.Case = null;
        _cases.Remove(shard.Number);
    }

    /// <summary>Changes any number of shards in bounded memory, and then searches all for open cells again.</summary>
    public async Task RewriteAsync(IEnumerable<long> shards, Action<OpenShard> change, TaskProgress progress)
    {
        _nextShard = 0;
        foreach (var page in shards.Chunk(PageSize))
        {
            await OpenAsync(page);
            Array.ForEach(page, number => Change(_open[number], _ => change(_open[number])));
            await WriteAsync(progress);
            CloseUnusedShards();
        }
    }

    /// <summary>Reads the faulty silos, which other campaigns may have found.</summary>
    public async Task RefreshFaultySilosAsync()
    {
        var silos = await writer.RetryAsync(() => store.GetMembersAsync(StoreKeys.FaultySilos));
        Revision += _faultySilos.IsSupersetOf(silos) ? 0 : 1;
        _faultySilos.UnionWith(silos);
    }

    /// <summary>Records a result of a silo.</summary>
    public void Commit(string silo, TaskOutcome outcome)
    {
        var shard = _open[outcome.Shard];
        var index = ShardRecord.GetIndex(outcome.Cell);
        var bytes = outcome.Result;
        var result = CellResult.Read(bytes);

        // A result without an error is canonical as it is, and copying a large one would hold up the coordinator.
        var hash = result.Error is null ? PackedResults.ComputeHash(bytes) : ShardRecord.ComputeHash(result);
        var author = ResultAuthor.Create(silo, outcome.Contributors ?? []);
        var storedHash = shard.Record.GetHash(index);
        var storedAuthor = shard.Record.Verification.GetAuthor(index);
        if (hash == storedHash && author == storedAuthor)
        {
            // The silo has repeated a report whose acknowledgement was lost.
            return;
        }

        var commit = CommitOutcome.Stale;
        Change(shard, record => commit = record.Commit(index, hash, result.Error is not null, author));
        if (commit is CommitOutcome.Conflict or CommitOutcome.Corrected)
        {
            var problem = $"NONDETERMINISM: the result of {shard.Describe(index)} has hash {hash:x16} on {author} and "
                + $"{storedHash:x16} on {storedAuthor ?? "other silos"}";
            writer.Add(new StoreEffect.Append(StoreKeys.Conflicts(_id), bytes, MaxStoredConflicts));
            writer.Count(CounterNames.Conflicts);
            writer.Log(problem);
            GridMeter.Conflicts.Add(1);
            log.LogCritical("{Problem} in {Campaign}", problem, _id);
            DistrustValues([author, storedAuthor ?? ""]);
        }

        switch (commit)
        {
            case CommitOutcome.Stored:
                CountWork(shard, outcome);
                Store(shard, result, bytes);
                break;
            case CommitOutcome.Corrected:
                Revision++;
                writer.Log($"{shard.Describe(index)}: the stored result was wrong and is replaced");
                Store(shard, result, bytes);
                break;
            case CommitOutcome.Confirmed:
                writer.Count(shard.IsCase ? CounterNames.ConfirmedCases : CounterNames.Confirmed);
                break;
            case CommitOutcome.Repeated:
                writer.Count(shard.IsCase ? CounterNames.RepeatedCases : CounterNames.Repeated);
                GridMeter.Reexecutions.Add(1);
                break;
            case CommitOutcome.Stale:
                Reject(results: 1);
                break;
        }
    }

    /// <summary>Counts results that are ignored, because their silo was excluded or their task quarantined.</summary>
    public void Reject(int results)
    {
        writer.Count(CounterNames.StaleCommits, results);
        GridMeter.StaleCommits.Add(results);
    }

    /// <summary>Completes an open task with an error as its result.</summary>
    public void Quarantine(OpenShard shard, int index, string error)
    {
        var result = new CellResult(shard.GetCell(index), [], error);
        Change(shard, record => record.Quarantine(index, ShardRecord.ComputeHash(result)));
        Store(shard, result, result.ToBytes());
        log.LogError("{Task} of {Campaign} is quarantined: {Problem}", shard.Describe(index), _id, error);
    }

    /// <summary>Changes the record of a shard, and the campaign's counters with it.</summary>
    public void Change(OpenShard shard, Action<ShardRecord> change)
    {
        var record = shard.Record;
        var done = record.Done.Count;
        var failed = record.Failed.Count;
        var disputed = record.Verification.Disputed;
        change(record);
        _unwritten.TryAdd(shard, []);
        writer.Count(shard.IsCase ? CounterNames.Cases : CounterNames.Done, record.Done.Count - done);
        writer.Count(CounterNames.Failed, shard.IsCase ? 0 : record.Failed.Count - failed);
        writer.Count(CounterNames.Disputed, record.Verification.Disputed - disputed);
        foreach (var silo in record.Verification.FaultySilos.Where(_faultySilos.Add))
        {
            Revision++;
            writer.Add(new StoreEffect.Include(StoreKeys.FaultySilos, silo));
            writer.Log($"WRONG_RESULTS: {silo} differs from two other silos that agree. It gets no more work, and its "
                + "tasks are computed again");
        }
    }

    /// <summary>Writes the changed shards and their new results in one transaction.</summary>
    /// <exception cref="CoordinatorReplacedException">The coordinator may no longer write.</exception>
    public Task WriteAsync(TaskProgress progress)
    {
        foreach (var (shard, results) in _unwritten)
        {
            var number = shard.Number;
            writer.Add(new StoreEffect.Put(StoreKeys.Shard(_id, number), shard.Record.ToBytes()));
            var largest = results.Select(result => result.Length).DefaultIfEmpty(1).Max();
            var chunks = results.Chunk(Math.Clamp(MaxEntryBytes / largest, 1, Shard.Capacity));
            var entries = chunks.Select(PackedResults.Pack).ToList();
            writer.Add(entries.Select(entry => new StoreEffect.Append(StoreKeys.Results(_id, number), entry)));
            writer.Count(CounterNames.ResultBytes, shard.IsCase ? 0 : entries.Sum(entry => (long)entry.Length));
            if (shard.IsCase)
            {
                var member = number.ToString(CultureInfo.InvariantCulture);
                writer.Add(new StoreEffect.Include(StoreKeys.Cases(_id), member));
                KeepForReplica(shard);
            }
        }

        _unwritten.Clear();
        return writer.WriteAsync(progress);
    }

    /// <summary>Drops the shards that are stored and that nothing refers to.</summary>
    public void CloseUnusedShards()
    {
        for (var position = _open.Count - 1; position >= 0; position--)
        {
            var shard = _open.GetAt(position).Value;
            var isNeeded = (shard.HasWork && shard.Number < _nextShard) || _unwritten.ContainsKey(shard)
                || _firstCells.Exists(cell => cell / Shard.Capacity == shard.Number);
            if (!isNeeded && shard is { Assignments.Count: 0, Failures.Count: 0, IsPinned: false })
            {
                _open.RemoveAt(position);
            }
        }
    }

    /// <summary>Discards the stored values of all silos in a conflict, and with them every result that has used any.
    /// </summary>
    /// <remarks>The conflict may never be settled, and a result from stored values cannot blame a silo.</remarks>
    private void DistrustValues(string[] authors)
    {
        var names = SharesValues ? authors.SelectMany(ResultAuthor.NameAllValues) : [];
        foreach (var name in names.Where(_faultySilos.Add))
        {
            Revision++;
            writer.Add(new StoreEffect.Include(StoreKeys.FaultySilos, name));
        }
    }

    private void CountWork(OpenShard shard, TaskOutcome outcome)
    {
        // A new coordinator can receive a case before its decision has asked for it again.
        var phase = shard.IsCase ? shard.Case?.Step ?? "takeover" : TaskProgress.Sweep;
        writer.Count(CounterNames.PathTicksPrefix + phase, outcome.PathTicks);
        writer.Count(CounterNames.MicrosecondsPrefix + phase, (long)(outcome.Seconds * 1e6));
    }

    /// <summary>Stores the request of a cell's range. Nobody asks for it again once the cell is joined, but it may
    /// still be verified or disputed.</summary>
    private void KeepForReplica(OpenShard shard)
    {
        if (shard.IsRangeOfCell)
        {
            writer.Add(new StoreEffect.Include(StoreKeys.Replicas(_id), shard.Case!.Request));
        }
    }

    /// <summary>Takes room for the values of paths from the memory that was reserved at admission.</summary>
    private bool TryReserve(int bytes)
    {
        var fits = writer.GetCounter(CounterNames.ValueBytes) + bytes <= writer.Campaign.Size.ValueBytes;
        writer.Count(CounterNames.ValueBytes, fits ? bytes : 0);
        return fits;
    }

    private void Store(OpenShard shard, CellResult result, byte[] bytes)
    {
        // A range whose values are not stored still has its hash. A new coordinator computes it again.
        var hasValues = result.PathValues.Count > 0 && shard.Case is null or { IsRange: true };
        if (!hasValues || (StoresRanges && TryReserve(bytes.Length)))
        {
            _unwritten[shard].Add(bytes);
        }

        if (shard.IsCase)
        {
            shard.CaseResult = result;
        }
        else if (result.Error is not null)
        {
            GridMeter.Quarantined.Add(1);
            writer.Log($"configuration {result.Cell} failed: {result.Error}");
        }
    }
}
