namespace ScenarioGrid.Kernel.Options;

/// <summary>A position in a European option, with the quote by which it is valued.</summary>
/// <param name="Size">The number of options, each on one coin. It is negative for a short position.</param>
/// <param name="CallPutSign">1 for a call and -1 for a put.</param>
/// <param name="Strike">The strike in dollars per coin.</param>
/// <param name="Years">The time to expiry, in years of 365 days.</param>
/// <param name="Forward">The forward price for the expiry, in dollars per coin.</param>
/// <param name="Volatility">The annual implied volatility.</param>
public sealed record DeskOption(
    double Size, double CallPutSign, double Strike, double Years, double Forward, double Volatility);
