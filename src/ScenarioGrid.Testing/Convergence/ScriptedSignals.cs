using ScenarioGrid.Kernel.Units;

namespace ScenarioGrid.Testing.Convergence;

/// <summary>The value of a port in a tick, given its calm value.</summary>
internal delegate double Signal(in TickTime time, double calm);

/// <summary>The course of each input, inbox and stress input under a <see cref="Script"/>, by port name.</summary>
/// <remarks>The magnitudes are arbitrary. They suit the default parameters, such as a pool of 100M USD.</remarks>
internal sealed class ScriptedSignals(Script script)
{
    /// <summary>Returns the signal of an input, or null if it stays at its calm value.</summary>
    /// <param name="input">The input.</param>
    /// <param name="isOracle">True if the source is an oracle.</param>
    /// <param name="isEarlier">True if the source steps first, so that its flows belong to the same tick.</param>
    public Signal? FindInput(PortInfo input, bool isOracle, bool isEarlier) => input.Route!.Port switch
    {
        "price" or "nextPrice" when isOracle => (in time, calm) => calm * script.GetOraclePriceRatio(time),
        "spot" when input is { ReadsClosingValue: true, Name: "venueSpot" } =>
            (in time, calm) => calm * script.GetPriceRatio(GetPrevious(time)),
        "diffusionVariance" => (in _, _) => 0,
        "logJump" => (in time, _) => GetLogJump(time),
        "price" or "spot" or "nativePrice" when input.Unit == UsdPerToken.Info =>
            (in time, calm) => calm * script.GetPriceRatio(time),
        "error" => (in time, _) => Math.Log(script.GetOraclePriceRatio(time) / script.GetPriceRatio(time)),
        "drawdown" => (in time, _) => 1 - script.GetPriceRatio(time),
        "reserveBase" or "sellDepths" => (in time, calm) => calm / Math.Sqrt(script.GetPriceRatio(time)),
        "reserveQuote" or "buyDepths" => (in time, calm) => calm * Math.Sqrt(script.GetPriceRatio(time)),
        "timeLeft" => (in time, calm) => Math.Max(calm - time.End, 0),
        "blocks" => (in time, _) => script.HasOutage(time) ? 0 : time.Seconds / CalmInputs.BlockSeconds,
        "blockRate" => (in time, calm) => script.HasOutage(time) ? 0 : calm,
        "isUp" or "isOperating" => (in time, _) => script.HasOutage(time) ? 0 : 1,
        "gasPrice" or "blobFee" => Multiply(5),
        "volatility" or "demandScale" => Multiply(2),
        "inclusion" or "staticInclusion" or "availability" or "participation" or "liquidityScale" => Multiply(0.6),
        "backing" or "knownBacking" or "heldShare" or "servedShare" => Multiply(0.8),
        "stolen" or "shortfall" => (in time, _) => 3e7 * script.GetLossShare(time),
        "isDraining" or "claimIsLive" or "isPending" or "isAttacked" => DuringIncident(1),
        "isReportingFalseData" or "hasReportedFalseData" or "falseDataShare" => DuringIncident(1),
        "outgoing" => Flow(50 * script.Horizon, isEarlier),
        "provingCost" => (in time, _) => 0.05 * time.Seconds,
        "liquidated" or "volume" => Flow(1e7, isEarlier),
        _ => null,
    };

    /// <summary>Returns the signal of an inbox, or null if it stays empty.</summary>
    public Signal? FindInbox(PortInfo inbox) => inbox.Name switch
    {
        "coverLeft" => (in _, _) => 1e7,
        "initialDepth" => (in _, _) => 1e5,
        "secured" => (in _, _) => 1e9,
        "censorship" or "bribed" or "stalledChains" => DuringIncident(1),
        "attackVotes" => DuringIncident(2e6),
        "fraudClaim" => Once(1e8),
        "doubleSpent" or "attackDebt" or "attackGain" => Once(1e6),
        "attackCollateral" => Once(1000),
        "burned" => Once(0.05),
        "netFlow" or "orderFlow" => Flow(-4e6, isSameTick: false),
        "hedgeProfit" => Flow(1e5, isSameTick: true),
        "coverPaid" => Flow(1e5, isSameTick: false),
        "protocolGas" => Flow(500 * script.Horizon, isSameTick: false),
        "work" => Flow(2e6 * script.Horizon, isSameTick: false),

        // The inboxes for steady orders receive the same amounts as those for all orders, so every order is a flow.
        _ when inbox.Name.EndsWith("Pace", StringComparison.Ordinal) => null,
        _ when inbox.Name.EndsWith("Paced", StringComparison.Ordinal) => null,
        _ when inbox.Unit == Token.Info => Flow(5000, isSameTick: true),
        _ when inbox.Unit == Usd.Info => Flow(4e6, isSameTick: true),
        _ => null,
    };

    /// <summary>Returns the signal of a stress input, whose calm value is the neutral one.</summary>
    public Signal FindStressInput(PortInfo input) => input.Name switch
    {
        "halted" => (in time, _) => script.IsHalted(time) ? 1 : 0,
        "logShift" => (in time, _) => Math.Log(script.GetPriceRatio(time)),
        "compromised" => DuringIncident(1),
        "stolenKeys" => DuringIncident(64),

        // An exploit would empty or pause the target, and so hide its response to every other signal.
        "exploits" => (in _, _) => 0,
        "reorg" => DuringIncident(8),
        "bitsLost" => Add(20),
        "rateShift" or "reserveLoss" => Add(0.1),
        "priceMultiple" or "rateMultiple" => Multiply(0.9),
        "liquidityMultiple" or "capMultiple" or "borrowCapMultiple" or "supplyCapMultiple" => Multiply(0.5),
        "outflowMultiple" => Multiply(20),
        _ => input.Initial == 0 ? Add(0.4) : Multiply(2),
    };

    /// <summary>Returns the change of the log price if a pulse starts or ends in the tick, and 0 otherwise.</summary>
    private double GetLogJump(in TickTime time)
    {
        var previous = GetPrevious(time);
        var isStep = Math.Abs(script.GetStress(time) - script.GetStress(previous)) >= 1;
        return isStep ? Math.Log(script.GetPriceRatio(time) / script.GetPriceRatio(previous)) : 0;
    }

    private static TickTime GetPrevious(in TickTime time) =>
        time with { Start = time.PreviousStart, End = time.Start, Seconds = time.PreviousSeconds };

    private Signal Multiply(double factor) => (in time, calm) => calm * (1 + (factor - 1) * script.GetStress(time));

    private Signal Add(double amount) => (in time, calm) => calm + amount * script.GetStress(time);

    private Signal DuringIncident(double value) => (in time, _) => script.HasIncident(time) ? value : 0;

    private Signal Once(double amount) => (in time, _) => script.StartsIncident(time) ? amount : 0;

    private Signal Flow(double total, bool isSameTick) => isSameTick
        ? (in time, _) => total * script.GetFlowShare(time.Start, time.End)
        : (in time, _) => total * script.GetFlowShare(time.PreviousStart, time.Start);
}
