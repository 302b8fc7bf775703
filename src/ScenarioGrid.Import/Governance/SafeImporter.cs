using System.Numerics;
using System.Text;
using Nethereum.Util;
using ScenarioGrid.Import.Chains;
using ScenarioGrid.Import.Results;
using ScenarioGrid.Import.Rpc;

namespace ScenarioGrid.Import.Governance;

/// <summary>Imports the owners and the threshold of a Safe as a <c>council-treasury</c>.</summary>
/// <remarks>Source: safe-contracts, OwnerManager.sol, ModuleManager.sol, GuardManager.sol and FallbackManager.sol.
/// </remarks>
public sealed class SafeImporter(Address address) : Importer(Kind, address)
{
    public const string Kind = "safe";

    /// <summary>The number of signers that the model accepts.</summary>
    private const int MaxSigners = 64;

    private const int MaxListLength = 1000;
    private const double DefaultValue = 10e6;

    /// <summary>The address that marks both ends of a Safe's linked lists.</summary>
    private static readonly Address Sentinel = new(1);

    /// <summary>The dollar value that the Safe holds or controls, or null if the user has not given it.</summary>
    public double? Value { get; init; }

    private protected override async Task ReadAsync(ChainReader chain, ImportResult result)
    {
        var head = await chain.CallEachAsync(Address, "getOwners()", "getThreshold()", "VERSION()");
        if (!head.All(call => call.Succeeded))
        {
            throw WrongContract("a Safe that has been set up", "give the account's address, not that of its singleton");
        }

        var owners = GetOwners(head[0]);
        var threshold = (int)head[1].GetInteger(0, 1, owners.Length);
        result.Facts.Read("version", head[2].GetText(), "VERSION()")
            .Read("owners", string.Join(", ", owners), "getOwners()");
        result.AddCheck($"The {owners.Length} owners are distinct, and the threshold does not exceed their number.");
        var moduleCount = await AddModulesAsync(chain, result);
        await AddHooksAsync(chain, result);
        await WarnAboutNestedSafesAsync(chain, owners, result);

        var value = Value ?? DefaultValue;
        if (Value is null)
        {
            result.Warn($"The Safe's assets are not read. Their value is assumed to be {ValueText.Dollars(value)}, "
                + "which scales the losses in dollars. Give it with --value.");
        }

        result.AddInstance("safe", "council-treasury")
            .Read("signers", $"{owners.Length}", "getOwners()")
            .Read("threshold", $"{threshold}", "getThreshold()")
            .Assume("value", $"{ValueText.Exact(value)} USD", Value is null ? "not read; see --value" : "--value")
            .Assume("limit", "none", "a Safe has no outflow limit unless a guard adds one");
        result.Summary = $"The Safe requires {threshold} of {owners.Length} signatures"
            + (moduleCount > 0 ? $", but its modules ({moduleCount}) can act without any." : " and has no module.");
        result.Campaign = SafeCampaign.Format(owners.Length, threshold, value, moduleCount);
    }

    private static async Task WarnAboutNestedSafesAsync(ChainReader chain, Address[] owners, ImportResult result)
    {
        var thresholds = await chain.CallAsync(owners.Select(owner => new ContractCall(owner, "getThreshold()")));
        var nested = owners.Where((_, index) => thresholds[index].Succeeded).ToArray();
        if (nested.Length > 0)
        {
            result.Warn($"These owners are Safes themselves, and each counts as one key: {string.Join(", ", nested)}.");
        }
    }

    private Address[] GetOwners(CallResult list)
    {
        var owners = list.GetAddresses(0, MaxListLength);
        if (owners.Length == 0 || owners.Distinct().Count() < owners.Length || owners.Any(owner => owner <= Sentinel))
        {
            throw list.Invalid("an empty list, or a repeated or reserved address");
        }

        return owners.Length <= MaxSigners ? owners : throw new ImportException(ImportFailure.InvalidInput,
            $"the Safe {Address} has {owners.Length} owners, but the model accepts at most {MaxSigners}");
    }

    /// <summary>Reports the modules and returns their number.</summary>
    private async Task<int> AddModulesAsync(ChainReader chain, ImportResult result)
    {
        // Version 1.0 has only getModules(). In version 1.1 that function returns at most ten modules.
        var page = await chain.CallAsync(Address, "getModulesPaginated(address,uint256)", Sentinel, MaxListLength);
        var list = page.Succeeded ? page : await chain.CallAsync(Address, "getModules()");
        var modules = list.GetAddresses(0, MaxListLength);
        if (page.Succeeded && page.GetAddress(1) > Sentinel)
        {
            throw page.Invalid("only a part of the modules");
        }

        var text = modules.Length > 0 ? string.Join(", ", modules) : "none";
        result.Facts.Read("modules", text, page.Succeeded ? "getModulesPaginated()" : "getModules()");
        if (modules.Length > 0)
        {
            result.Warn("MODULES CAN MOVE ALL FUNDS WITHOUT THE OWNERS' SIGNATURES. The threshold does not apply to "
                + $"them and the campaign does not model them, so review each one: {text}.");
        }

        return modules.Length;
    }

    /// <summary>Reports the guards and the fallback handler, which have no getters.</summary>
    private async Task AddHooksAsync(ChainReader chain, ImportResult result)
    {
        var guard = await ReadSlotAsync(chain, "guard_manager.guard.address");
        var moduleGuard = await ReadSlotAsync(chain, "module_manager.module_guard.address");
        var handler = await ReadSlotAsync(chain, "fallback_manager.handler.address");
        result.Facts.Read("guard", guard.IsZero ? "none" : $"{guard}", "storage")
            .Read("moduleGuard", moduleGuard.IsZero ? "none" : $"{moduleGuard}", "storage")
            .Read("fallbackHandler", handler.IsZero ? "none" : $"{handler}", "storage");
        if (!guard.IsZero)
        {
            result.Warn($"The guard {guard} can reject any transaction of the owners, which can prevent a theft or "
                + "lock the funds. The campaign does not model it.");
        }

        if (!moduleGuard.IsZero)
        {
            result.Warn($"The module guard {moduleGuard} can reject any transaction of a module. The campaign does not "
                + "model it.");
        }
    }

    private async Task<Address> ReadSlotAsync(ChainReader chain, string name)
    {
        var hash = Sha3Keccack.Current.CalculateHash(Encoding.ASCII.GetBytes(name));
        var word = await chain.GetStorageAsync(Address, new BigInteger(hash, isUnsigned: true, isBigEndian: true));

        // The contract ignores the bits above an address too.
        return new Address(word & ((BigInteger.One << 160) - 1));
    }
}
