using ScenarioGrid.Client.Contracts;
using ScenarioGrid.ModelChecking;

namespace ScenarioGrid.Grains.Liveness;

/// <summary>
/// The evaluation of leads-to properties ("A is always eventually followed by B") on the silo that coordinates a model
/// check, within its memory budget.
/// </summary>
internal static class SiloLiveness
{
    /// <summary>
    /// Memory allowed for the state graph of a model with symmetry. The search counts equivalent states only once, so
    /// the size of the full graph is unknown.
    /// </summary>
    private const long SymmetricGraphBytes = 64 << 20;

    /// <summary>
    /// Returns the outcome with its leads-to properties decided, or unchanged if there is not enough memory.
    /// </summary>
    /// <param name="model">The model.</param>
    /// <param name="outcome">The result of its search.</param>
    /// <param name="budget">The memory budget of the silo's checks.</param>
    /// <param name="owner">The user to whom the memory is charged.</param>
    /// <param name="stop">Cancels the work.</param>
    public static async Task<CheckOutcome> DecideAsync(
        CheckModel model, CheckOutcome outcome, CheckMemoryBudget budget, string owner, CancellationToken stop)
    {
        var bytes = model.HasSymmetry
            ? SymmetricGraphBytes
            : LivenessChecker.EstimateBytes(outcome.Progress.Distinct, outcome.Progress.Generated);
        if (!LivenessChecker.IsPending(outcome) || bytes > LivenessChecker.DefaultMaxBytes)
        {
            return outcome;
        }

        try
        {
            budget.Charge(owner, bytes);

            // This work is not divided into time slices, so it must not occupy a thread of the compute pool.
            return await Task.Factory.StartNew(
                () => LivenessChecker.Decide(model, outcome, bytes, stop),
                stop,
                TaskCreationOptions.LongRunning,
                TaskScheduler.Default);
        }
        catch (GridException e) when (e.Code == GridErrorCode.Busy)
        {
            return outcome;
        }
        finally
        {
            budget.Charge(owner, -bytes);
        }
    }
}
