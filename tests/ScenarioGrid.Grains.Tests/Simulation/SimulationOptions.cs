using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Engine.Cases;

namespace ScenarioGrid.Grains.Tests.Simulation;

/// <summary>The size of a simulated cluster and the faults to inject into it.</summary>
public sealed record SimulationOptions
{
    public int Silos { get; init; } = 3;

    /// <summary>Number of silos whose engine fails on every cell. The first silos are affected.</summary>
    public int FailingSilos { get; init; }

    /// <summary>
    /// Number of faulty silos, each of which returns different wrong results. The first silos are affected.
    /// </summary>
    public int FaultySilos { get; init; }

    /// <summary>Fraction of the cells that a faulty silo gets wrong.</summary>
    public double WrongShare { get; init; } = 0.1;

    /// <summary>Fraction of the cells that a second silo verifies.</summary>
    public double VerifiedShare { get; init; }

    /// <summary>Number of workers on each silo.</summary>
    public int Slots { get; init; } = 2;

    public int Clients { get; init; } = 2;

    /// <summary>Number of owners, among whom the clients are divided in turn.</summary>
    public int Owners { get; init; } = int.MaxValue;

    public int MinCells { get; init; } = 1;

    public int MaxCells { get; init; } = 600;

    /// <summary>Mean time to compute a cell, in seconds.</summary>
    public double CellSeconds { get; init; } = 0.05;

    public double SliceSeconds { get; init; } = 0.2;

    /// <summary>Time after which a hanging cell times out.</summary>
    public TimeSpan StuckAfter { get; init; } = TimeSpan.FromSeconds(15);

    /// <summary>Number of cases that the decision of each campaign needs.</summary>
    public int Cases { get; init; }

    /// <summary>The chance with which a decision guesses its later cases, or null if it does not.</summary>
    public Chance? Guesses { get; init; }

    /// <summary>Number of cases that a decision guesses first, and never needs.</summary>
    public int WrongGuesses { get; init; }

    /// <summary>The duration of those cases, as a multiple of that of the others.</summary>
    public double WrongGuessLength { get; init; } = 1;

    /// <summary>True if every silo has another result for those cases.</summary>
    public bool SilosDisagreeOnWrongGuesses { get; init; }

    /// <summary>The behaviour of those cases.</summary>
    public CellBehaviour WrongGuessBehaviour { get; init; }

    /// <summary>The length of the request of each case, in bytes.</summary>
    public int RequestBytes { get; init; }

    /// <summary>Number of ranges of a divided cell, or 0 if no cell is expensive.</summary>
    public int Ranges { get; init; }

    /// <summary>True if campaigns are searches, which need <see cref="Ranges"/> cases for each cell.</summary>
    public bool IsSearch { get; init; }

    /// <summary>The cell of the current configuration, which is computed first. It is 0, 1 or null.</summary>
    public int? CurrentCell { get; init; }

    public int EstimatesPerCell { get; init; } = 1;

    /// <summary>The priority of each client's campaigns, or null for random priorities.</summary>
    public Priority[]? Priorities { get; init; }

    /// <summary>True if random cells fail. Otherwise, only <see cref="PoisonCell"/> does.</summary>
    public bool MayFail { get; init; } = true;

    /// <summary>The cell of the first client that crashes its process, or null.</summary>
    public long? PoisonCell { get; init; }

    /// <summary>True if some cells crash or hang their process.</summary>
    public bool MayKill { get; init; }

    /// <summary>The kinds of fault that may be injected.</summary>
    public FaultKind[] Faults { get; init; } = [];

    /// <summary>Length of the period in which faults are injected, in seconds.</summary>
    public double FaultSeconds { get; init; } = 60;

    /// <summary>Mean time between faults, in seconds.</summary>
    public double MeanFaultInterval { get; init; } = 6;

    /// <summary>True if clients also cancel, retry and remove campaigns.</summary>
    public bool ClientsManageCampaigns { get; init; }

    /// <summary>Draws random options from a seed.</summary>
    public static SimulationOptions FromSeed(int seed)
    {
        var random = new Random(seed);
        var silos = random.Next(1, 6);
        var slots = random.Next(1, 4);
        var cellSeconds = new[] { 0.01, 0.05, 0.3, 1.5 }[random.Next(4)];
        var kinds = Enum.GetValues<FaultKind>().Where(k => k != FaultKind.StoreWipe || random.Next(10) == 0)
            .Where(k => k != FaultKind.StoreRollback || random.Next(3) == 0)
            .Where(_ => random.Next(4) > 0).ToArray();
        var hasDecision = random.Next(4) == 0;
        return new SimulationOptions
        {
            Silos = silos,
            Slots = slots,
            Clients = random.Next(1, 4),

            // The largest campaign keeps all workers busy for about 40 seconds.
            MaxCells = (int)Math.Clamp(40 * silos * slots / cellSeconds, 5, hasDecision ? 20 : 700),
            CellSeconds = cellSeconds,
            SliceSeconds = Math.Max(0.1, cellSeconds / 4),
            MayKill = random.Next(3) == 0,
            Faults = kinds,
            MeanFaultInterval = 2 + 10 * random.NextDouble(),
            ClientsManageCampaigns = random.Next(2) == 0,
            VerifiedShare = new[] { 0, 0.02, 0.3 }[random.Next(3)],
            Cases = hasDecision ? 120 : 0,
            CurrentCell = new int?[] { null, 0, 1 }[random.Next(3)],
            Guesses = new Chance?[] { null, Chance.Possible, Chance.Likely }[random.Next(3)],
            WrongGuesses = random.Next(20),
        };
    }
}

/// <summary>The kinds of fault that the simulation can inject.</summary>
public enum FaultKind
{
    Crash,
    CrashAll,
    Pause,
    Drain,
    Slow,
    Disconnect,
    DisconnectOneWay,
    PartitionOneWay,
    MoveCoordinators,
    SecondActivation,
    StoreRestart,
    StoreRollback,
    UnreliableNetwork,
    ClockSkew,
    StoreWipe,
}
