namespace ScenarioGrid.Engine.Cases;

/// <summary>The chance that the cases of a <see cref="Guess"/> will be needed.</summary>
public enum Chance
{
    /// <summary>They are needed only if a search takes a certain course.</summary>
    Possible,

    /// <summary>They are needed unless an earlier test fails.</summary>
    Likely,
}

/// <summary>Speculative work, which idle workers do so that a later request finds its results ready.</summary>
/// <remarks>
/// It runs on a thread of its own, and whatever it returns or throws is discarded. No result can therefore depend on
/// it, provided that it changes nothing which other threads read. Disposing of it withdraws its cases.
/// </remarks>
public sealed class Guess : IDisposable
{
    /// <summary>The number of workers from which a decision leaves enough of them idle to repay guesses.</summary>
    public const int MinWorkers = 8;

    private readonly CancellationTokenSource _withdrawal;
    private readonly Guess? _parent;
    private ICaseRunner _runner;

    /// <summary>Creates a guess that has not started.</summary>
    /// <param name="parent">The guess whose work makes this one, or null.</param>
    /// <param name="createRunner">Returns the runner that submits the cases of the guess.</param>
    /// <param name="stop">Withdraws the guess.</param>
    public Guess(Guess? parent, Func<Guess, ICaseRunner> createRunner, CancellationToken stop)
    {
        _parent = parent;
        _withdrawal = CancellationTokenSource.CreateLinkedTokenSource(stop);
        Withdrawn = _withdrawal.Token;
        _runner = createRunner(this);
    }

    /// <summary>The chance, which is never better than that of the parent. It may change at any time.</summary>
    public Chance Chance
    {
        get => _parent?.Chance == Chance.Possible ? Chance.Possible : field;
        set;
    }

    /// <summary>Is cancelled when the cases are no longer wanted.</summary>
    public CancellationToken Withdrawn { get; }

    /// <summary>Passes the cases through a decorator, as a runner does with the cases that it receives.</summary>
    public Guess Through(Func<ICaseRunner, ICaseRunner> decorate)
    {
        _runner = decorate(_runner);
        return this;
    }

    /// <summary>Starts the simulation of some cases. They are listed on the caller's thread.</summary>
    public Guess Start(Chance chance, IEnumerable<CaseRequest> requests)
    {
        CaseRequest[] batch = [.. requests];
        return batch.Length == 0 ? this : Start(chance, runner => runner.Run(batch));
    }

    /// <summary>Starts work that asks for cases.</summary>
    public Guess Start(Chance chance, Action<ICaseRunner> work)
    {
        void Run()
        {
            try
            {
                work(_runner);
            }
            catch (Exception)
            {
                // If the work is needed, the same error occurs again when its turn comes.
            }
        }

        Chance = chance;
        new Thread(Run) { IsBackground = true }.Start();
        return this;
    }

    /// <summary>Ends the work. Cases that have a result keep it.</summary>
    public void Withdraw() => _withdrawal.Cancel();

    /// <inheritdoc/>
    public void Dispose()
    {
        Withdraw();
        _withdrawal.Dispose();
    }
}
