using ScenarioGrid.Import.Results;

namespace ScenarioGrid.Import.Governance;

/// <summary>The starter campaign for a Safe, which compares thresholds by thefts and by late payments.</summary>
internal static class SafeCampaign
{
    /// <summary>The time in which the Safe would spend its value, in seconds: five years (assumed).</summary>
    private const double SpendingTime = 5 * 365 * TimeSpan.SecondsPerDay;

    /// <summary>The largest number of thresholds that are spread over the whole range.</summary>
    private const int MaxThresholds = 12;

    /// <summary>The number of owners below which the campaign also tries a larger Safe.</summary>
    private const int LargerSigners = 7;

    public static string Format(int signers, int threshold, double value, int moduleCount)
    {
        var step = (signers + MaxThresholds - 1) / MaxThresholds;
        var thresholds = Enumerable.Range(1, signers).Where(count => (count - threshold) % step == 0);
        var spending = value / SpendingTime;
        var caveat = moduleCount == 0 ? "" : $"The Safe has modules ({moduleCount}), which can move all funds without "
            + "any signature. The result does not cover them.\n  ";
        var presets = signers < LargerSigners
            ? $"\npresets:\n  more-owners: {{safe.signers: {LargerSigners}, safe.threshold: 4}}"
            : "";
        return $$"""
            {{StarterText.Header}}
            campaign: {{(moduleCount == 0 ? "safe" : "safe-without-its-modules")}}
            description: >-
              {{caveat}}Is {{threshold}} of {{signers}} the right threshold for this Safe? A low one makes a theft with
              stolen keys likely, and a high one delays payments. The rate at which keys are stolen, their independence
              and the availability of the owners are ASSUMED.
            include: [{{ImportFiles.Instances}}]
            seed: 1
            paths: 256
            scenario:
              horizon: 90d
              tick: 2h
              instances:
                safe:
                  largestOrganisation: 1  # the most keys with one holder, which the chain does not show
                  keyCompromise: 0.1 /yr  # for each owner
                  keyRotation: 2 /yr  # a stolen key stays valid for half a year on average
                  availability: 80 %
                  outageTime: 1d
                  spending: {{ValueText.Dollars(spending)}}/s  # a fifth of the value each year
            sweep:
              safe.threshold: [{{string.Join(", ", thresholds)}}]{{presets}}
            current: {safe.signers: {{signers}}, safe.threshold: {{threshold}}}
            objectives:
              loss: minimise safe.expectedLoss.mean
            limits:
              - safe.keyTheftRate.mean < 3 %/yr  # of which 1 %/yr are failures that affect all keys at once
              - safe.unpaid.p95 < {{ValueText.Dollars(spending * 7 * TimeSpan.SecondsPerDay)}}  # one week of spending
            """;
    }
}
