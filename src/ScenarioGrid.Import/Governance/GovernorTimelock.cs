using System.Numerics;
using Nethereum.Util;
using ScenarioGrid.Import.Chains;
using ScenarioGrid.Import.Results;
using ScenarioGrid.Import.Rpc;

namespace ScenarioGrid.Import.Governance;

/// <summary>The contract that executes a governor's proposals and holds its treasury.</summary>
/// <param name="Executor">The timelock, or the governor itself if it has none.</param>
/// <param name="Delay">The time from a successful vote until execution, in seconds.</param>
/// <param name="Source">The function that returned the delay.</param>
internal sealed record GovernorTimelock(Address Executor, long Delay, string Source)
{
    private static readonly BigInteger ProposerRole = new(
        Sha3Keccack.Current.CalculateHash("PROPOSER_ROLE"u8.ToArray()), isUnsigned: true, isBigEndian: true);

    /// <summary>Reads OpenZeppelin's TimelockController or Compound's Timelock, and checks the governor's control.
    /// </summary>
    public static async Task<GovernorTimelock> ReadAsync(ChainReader chain, Address governor, ImportResult result)
    {
        var link = await chain.CallAsync(governor, "timelock()");
        if (!link.Succeeded || link.GetAddress().IsZero)
        {
            result.Warn("The governor has no timelock(), so proposals are taken to be executed right after the vote.");
            return new GovernorTimelock(governor, 0, "the governor has no timelock()");
        }

        var timelock = link.GetAddress();
        var results = await chain.CallAsync(
        [
            new(timelock, "getMinDelay()"), new(timelock, "hasRole(bytes32,address)", ProposerRole, governor),
            new(timelock, "delay()"), new(timelock, "admin()"),
        ]);
        var isController = results[0].Succeeded;
        if (!isController && !results[2].Succeeded)
        {
            throw new ImportException(ImportFailure.InvalidInput, $"the governor's timelock {timelock} has neither "
                + "getMinDelay() nor delay(); only the timelocks of OpenZeppelin and Compound are supported");
        }

        result.Facts.Read("timelock", $"{timelock}", "timelock()");
        var mayQueue = isController ? !results[1].GetUnsigned().IsZero : results[3].GetAddress() == governor;
        if (mayQueue)
        {
            result.AddCheck($"The governor may queue proposals in its timelock {timelock}.");
        }
        else
        {
            result.Warn($"The governor may not queue proposals in its timelock {timelock}, so the campaign does not "
                + "describe who controls that treasury. A newer governor may have replaced this one.");
        }

        if (isController)
        {
            result.Warn("Other proposers and administrators of the timelock are not read. "
                + "They can act without a vote.");
        }

        var delay = results[isController ? 0 : 2].GetInteger(0, 0, uint.MaxValue);
        return new GovernorTimelock(timelock, delay, isController ? "getMinDelay()" : "delay()");
    }
}
